import type { Finding, Params } from '../../src/kernel/finding.ts';
import type { FindingCode } from '../../src/kernel/findings/catalogue.ts';

const anyFinding =
  (severity: Finding['severity']) =>
  (code: string, subject: string, message: string, params: Params = {}): Finding => ({
    code: code as FindingCode,
    severity,
    subject,
    message,
    params,
  });

/** Findings with any code and any text, such as an older version may have stored. */
export const anyError = anyFinding('error');
export const anyWarning = anyFinding('warning');
export const anyInfo = anyFinding('info');
