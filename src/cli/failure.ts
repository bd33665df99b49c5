import { existsSync } from 'node:fs';
import { AwaitsApproval, UmpireError, Unreachable, type Finding, type Problem } from '../../client/umpire.ts';
import { COPY_DIRECTORY, DUPLICATE_MARK, REPLACED_MARK } from '../kernel/standby-copy.ts';
import { unsaid } from '../kernel/unsaid.ts';
import { Stop } from './exit.ts';
import { quoted } from './find.ts';
import { findingsText } from './terminal/terminal.ts';
import { indented } from './terminal/text.ts';

const withoutService = (): string => {
  if (existsSync(REPLACED_MARK)) return 'The standby has taken over from this server, so Umpire stays stopped here.';
  if (existsSync(DUPLICATE_MARK))
    return 'Another host has had the address of this server, so Umpire stays stopped here. If the standby has taken over, give this server another address. If not: sudo touch /run/umpire/unrivalled';
  if (!existsSync(COPY_DIRECTORY)) return 'The votes continue without Umpire.';
  return 'This server is a standby, so Umpire is stopped here. If the first server is lost: sudo umpire take-over --old-host-is-off';
};

export const errorsIn = (findings: readonly Finding[]): Finding[] =>
  findings.filter(({ severity }) => severity === 'error');

/** Why something failed and what to do, for people. */
export const failureText = (thrown: unknown): string => {
  if (thrown instanceof AwaitsApproval)
    return `${thrown.message} They can run: umpire approve ${quoted(thrown.approval.subject)}`;
  if (thrown instanceof Unreachable) return `${thrown.message.replace(/\.?$/, '.')}\n${withoutService()}`;
  if (!(thrown instanceof UmpireError)) return thrown instanceof Error ? thrown.message : String(thrown);
  const { code, detail, remedy, requestId, status } = thrown.problem;
  if (status === 401 && code !== 'token_suspended') return `${detail} Run "umpire login".`;
  if (status >= 500) return `${detail} (request ${requestId})`;
  if (status === 400 && thrown.findings.length > 0) return thrown.findings.map(({ message }) => message).join('\n');
  if (thrown.findings.length > 0) return findingsText(thrown.findings.filter(({ severity }) => severity !== 'info'));
  const advice = status === 409 ? unsaid(remedy ?? '', detail) : '';
  return advice ? `${detail}\n${indented(`What to do: ${advice}`)}` : detail;
};

/** A failure in the form of the API's errors. */
export const problemOf = (thrown: unknown): Partial<Problem> => {
  if (thrown instanceof UmpireError) return thrown.problem;
  const code = thrown instanceof Stop ? thrown.code : thrown instanceof Unreachable ? 'unreachable' : 'failed';
  return {
    type: `urn:umpire:problem:${code}`,
    code,
    detail: thrown instanceof Error ? thrown.message : String(thrown),
    findings: thrown instanceof Stop ? thrown.findings : undefined,
  };
};

/** For `catch`, where the service may not have the thing. */
export const nullIfMissing = (thrown: unknown): null => {
  if (thrown instanceof UmpireError && thrown.status === 404) return null;
  throw thrown;
};
