import type { Finding } from './finding.ts';

/** These parameters change with every reading, even if nothing else does. */
const TIMES = new Set(['ageMs', 'from', 'to']);

/** A device that cannot connect alternates between "connecting" and "connect-failed". */
const isVolatile = (code: string, name: string): boolean =>
  TIMES.has(name) || (code === 'device_not_connected' && name === 'state');

/** A key for comparing findings. It leaves out times and messages, so it only changes if the situation changes. */
export const findingsKey = (findings: readonly Finding[]): string =>
  JSON.stringify(
    findings.map(({ code, severity, subject, params }) => [
      code,
      severity,
      subject,
      Object.entries(params).filter(([name]) => !isVolatile(code, name)),
    ]),
  );
