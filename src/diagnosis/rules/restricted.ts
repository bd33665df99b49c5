import type { Action } from '../../kernel/action.ts';
import type { Finding } from '../../kernel/finding.ts';
import { allowWindows, SIGN_SCRIPTS, windowCommand } from '../../kernel/findings/actions.ts';
import { isForbiddenByOwner } from '../../kernel/permit.ts';
import type { Cause } from './cause.ts';

/** @param frozen the finding of a frozen job @returns null unless the job only waits for a permit */
export const signForJob = (frozen: Finding | null | undefined, customerName: string | null): Action | null => {
  const { permits, cause, minutes = 0 } = frozen?.params ?? {};
  if (permits === undefined) return null;
  return cause === 'signature_needed' ? SIGN_SCRIPTS : windowCommand(customerName, Number(minutes));
};

/** @param frozen the finding of a frozen job @returns null unless the job waits for the owner of a node to allow windows again */
export const forbiddenWindows = (
  frozen: Finding | null | undefined,
  nodes: readonly { readonly address: string; readonly name: string | null }[],
): Pick<Cause, 'code' | 'culprits' | 'action'> | null => {
  if (!frozen || !isForbiddenByOwner(frozen.params['refusal'])) return null;
  const [node, another] = nodes.filter(({ address }) => address === frozen.subject);
  const name = (another ? null : node?.name) ?? frozen.subject;
  return { code: 'windows_forbidden', culprits: [name], action: allowWindows(name) };
};
