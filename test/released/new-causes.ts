import type { ApiDocument } from './api-document.ts';

/**
 * Programs act on `diagnosis.cause`, so a new cause must not take cases from a released one that was true. Such a code goes into `REFINES`
 * in src/diagnosis/rules/cause.ts. For any other, say here what the release before it answered in that situation.
 */
const NEW_CAUSES: Readonly<Record<string, string>> = {
  guest_down: 'No incident: guests were not read.',
  guest_unprotected: 'No incident: guests were not read.',
  umpire_backup_failing: 'No incident: only the briefing showed the age of the last backup.',
  had_no_quorum: 'No incident: what Umpire had missed was never learned.',
  node_had_crashed: 'No incident: what Umpire had missed was never learned.',
  split_brain_unchecked: 'No incident: it ended with the split brain, which still has its own cause while it lasts.',
  other_qnetd: 'A correction: `device_disconnected` said that the reason was unknown.',
  other_qnetd_silent:
    'A correction: `port_blocked` named a port that the nodes did not dial, or the reason was unknown.',
};

const causesIn = ({ components }: ApiDocument): string[] => {
  const causes = components?.schemas?.['Diagnosis']?.properties?.['cause']?.enum;
  if (!causes) throw new Error('The API document does not list the causes.');
  return causes.map(String);
};

/** @returns the causes that were added without saying that they split none */
export const unexplainedCauses = (was: ApiDocument, is: ApiDocument): string[] => {
  const released = causesIn(was);
  return causesIn(is).filter((cause) => !released.includes(cause) && !(cause in NEW_CAUSES));
};
