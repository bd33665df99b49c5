import type { Permit, PermitDraft } from '../../../client/umpire.ts';
import { HOUR_MS, plus } from '../../kernel/time.ts';
import { inUnits } from '../../kernel/written-span.ts';
import { quoted } from '../find.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';
import { keyLabel, signerKey } from './choose-key.ts';
import { issueTime, oddAnswer, requireId, signPermit, warningsAbout } from './sign-permit.ts';

export interface WantedWindow {
  /** All customers if missing. */
  readonly customerId?: string | undefined;
  readonly durationMs: number;
  readonly keyFile?: string | undefined;
}

export const USUAL_WINDOW_MS = 2 * HOUR_MS;

/* More could push a label off the screen. A customer has one for each name under which a cluster was restricted. */
const MAX_LABELS = 10;
const MAX_LABEL_LENGTH = 240;

/** Shows what a terminal would hide or obey. */
export const visible = (text: string): string =>
  text.replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (char) => `\\u{${char.codePointAt(0)?.toString(16)}}`);

/** Each begins with the same id, so they cannot mean another customer, or all. */
export const requireLabels = ({ customers }: Pick<PermitDraft, 'customers'>, customerId: string): string[] => {
  const isOwn = (label: string): boolean =>
    label.startsWith(`${requireId(customerId)} `) && label.length <= MAX_LABEL_LENGTH && !/\p{Cc}/u.test(label);
  if (customers.length === 0 || customers.length > MAX_LABELS || !customers.every(isOwn))
    throw oddAnswer('the server has asked for an access window that is not only for this customer');
  return customers;
};

export const openedText = ({ until, customerId, customerName }: Permit): string => {
  const scope = customerId === null ? '--all' : `--customer ${quoted(customerName ?? customerId)}`;
  return oneLine(`The access window is open until ${until}. To close it sooner: umpire window ${scope} --close`);
};

/** Shows the window, asks, signs and stores it. */
export const openWindow = async (session: Session, { customerId, durationMs, keyFile }: WantedWindow) => {
  const { umpire, terminal } = session;
  const draft = await umpire.restrictions.draft({ kind: 'window', customerId });
  const state = await umpire.restrictions.get();
  const installation = requireId(draft.installation);
  const customers = customerId === undefined ? 'all' : requireLabels(draft, customerId);
  const clusters = state.clusters.filter((one) => customerId === undefined || one.customerId === customerId);
  const key = signerKey(state, clusters, keyFile);
  terminal.say(
    [
      `For ${inUnits(durationMs, ['hour', 'minute'], { round: Math.ceil })}, Umpire’s server may run anything as root on the restricted nodes of:`,
      ...(customers === 'all' ? ['all customers'] : customers).map((label) => `  ${visible(label)}`),
      `Installation ${installation}, key ${keyLabel(key)}`,
      ...warningsAbout(session, key, clusters),
    ].join('\n'),
  );
  await session.confirm('Sign this access window?');
  const issuedAt = issueTime(draft);
  const until = plus(issuedAt, durationMs);
  return umpire.restrictions.storePermit(
    signPermit(session, key, { kind: 'window', installation, issuedAt, until, customers }),
  );
};
