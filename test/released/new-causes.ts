import type { ApiDocument } from './api-document.ts';

/**
 * Programs act on `diagnosis.cause`, so a new cause must not take cases from a released one that was true. Such a code goes into `REFINES`
 * in src/diagnosis/rules/cause.ts. For any other, say here what the release before it answered in that situation.
 */
const NEW_CAUSES: Readonly<Record<string, string>> = {};

const causesIn = ({ components }: ApiDocument): string[] => {
  const cause = components?.schemas?.['Diagnosis']?.properties?.['cause'];
  const causes = cause?.['x-extensible-enum'] ?? cause?.enum;
  if (!causes) throw new Error('The API document does not list the causes.');
  return causes.map(String);
};

/** @returns the causes that were added without saying that they split none */
export const unexplainedCauses = (was: ApiDocument, is: ApiDocument, explained = NEW_CAUSES): string[] => {
  const released = causesIn(was);
  return causesIn(is).filter((cause) => !released.includes(cause) && !(cause in explained));
};
