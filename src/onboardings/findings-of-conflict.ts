import type { Finding } from '../kernel/finding.ts';
import { Refusal } from '../kernel/refusal.ts';

/**
 * What is wrong with the hosts or the records, for an onboarding to show.
 * @throws anything else again, because it is about the request or the service
 */
export const findingsOfConflict = (thrown: unknown): readonly Finding[] => {
  if (!(thrown instanceof Refusal) || thrown.reason !== 'conflict' || thrown.code === 'service_frozen') throw thrown;
  return thrown.findings.length > 0 ? thrown.findings : [thrown.asFinding('onboarding')];
};
