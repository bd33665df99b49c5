import { UmpireError } from '../../client/umpire.ts';
import type { Session } from './session.ts';

/** A service that cannot raise an alarm opens no incident about that. A proxy may not pass this request on. */
export const readinessTrouble = async ({ umpire }: Session): Promise<string[]> => {
  try {
    await umpire.service.readiness();
    return [];
  } catch (thrown) {
    const findings = thrown instanceof UmpireError ? thrown.findings : [];
    return findings.map(({ message }) => `Umpire is not ready. ${message}`);
  }
};
