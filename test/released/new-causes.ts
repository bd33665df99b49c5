import type { ApiDocument } from './api-document.ts';

/**
 * Programs act on `diagnosis.cause`, so a new cause must not take cases from a released one that was true. Such a code goes into `REFINES`
 * in src/diagnosis/rules/cause.ts. For any other, say here what the release before it answered in that situation.
 */
const NEW_CAUSES: Readonly<Record<string, string>> = {
  lock_overdue: 'No incident: there were no reboot locks.',
  node_disk_read_only: 'No incident while corosync ran. After its exit, the advice to start it, which failed.',
  state_directory_unusable: 'No incident while corosync ran, and nothing about the directory after its exit.',
  umpire_backup_failing: 'No incident: only the briefing showed the age of the last backup.',
};

const causesIn = ({ components }: ApiDocument): string[] => {
  const cause = components?.schemas?.['Diagnosis']?.properties?.['cause'];
  const causes = cause?.['x-extensible-enum'] ?? cause?.enum;
  if (!causes) throw new Error('The API document does not list the causes.');
  return causes.map(String);
};

/** @returns the causes that were added without saying that they split none */
export const unexplainedCauses = (was: ApiDocument, is: ApiDocument): string[] => {
  const released = causesIn(was);
  return causesIn(is).filter((cause) => !released.includes(cause) && !(cause in NEW_CAUSES));
};
