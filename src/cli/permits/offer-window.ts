import { UmpireError, type AccessWindow, type Campaign, type Finding } from '../../../client/umpire.ts';
import { isForbiddenByOwner, LONGEST_WINDOW_MS } from '../../kernel/permit.ts';
import { MINUTE_MS } from '../../kernel/time.ts';
import { nullIfDeclined } from '../exit.ts';
import { errorsIn, failureText } from '../failure.ts';
import type { Session } from '../session.ts';
import { oneLine } from '../terminal/text.ts';
import { isNoKey } from './choose-key.ts';
import { openedText, openWindow, USUAL_WINDOW_MS, type WantedWindow } from './open-window.ts';

/** The plan is made again, and a person reads it, while the window is already running. */
const SPARE_MS = 30 * MINUTE_MS;

/** What some work needs a window for. */
interface WindowNeed {
  /** Missing if the work is for several customers. */
  readonly customerId?: string | undefined;
  readonly minutes: number;
  readonly message: string;
}

/** @returns nothing unless it is the finding of a plan that lacks a window, or of work that waits for one */
export const needsIn = (finding: Finding | null): WindowNeed[] => {
  if (!finding) return [];
  const { customerId, minutes, cause, refusal } = finding.params;
  if (isForbiddenByOwner(refusal)) return [];
  if ((finding.code === 'job_frozen' ? cause : finding.code) !== 'window_needed' || minutes === undefined) return [];
  const id = typeof customerId === 'string' ? customerId : undefined;
  return [{ customerId: id, minutes: Number(minutes) || 0, message: finding.message }];
};

const windowFor = (needs: readonly WindowNeed[]): WantedWindow => {
  const [first, ...others] = new Set(needs.map(({ customerId }) => customerId));
  const neededMs = Math.max(...needs.map(({ minutes }) => minutes)) * MINUTE_MS;
  return {
    customerId: others.length === 0 ? first : undefined,
    durationMs: Math.min(Math.max(USUAL_WINDOW_MS, neededMs + SPARE_MS), LONGEST_WINDOW_MS),
  };
};

/** The one window that would clear these findings; null if none is needed, or something else is wrong too. */
export const neededWindow = (findings: readonly Finding[]): WantedWindow | null => {
  const errors = errorsIn(findings);
  const needs = errors.flatMap(needsIn);
  return needs.length > 0 && needs.length === errors.length ? windowFor(needs) : null;
};

export const isCovered = (
  { customerId, minutes }: WindowNeed,
  windows: readonly AccessWindow[],
  now = Date.now(),
): boolean =>
  windows.some(
    (window) =>
      (window.customerId ?? customerId) === customerId &&
      window.closedFor.every((closed) => closed.customerId !== (customerId ?? closed.customerId)) &&
      Date.parse(window.until) - now >= minutes * MINUTE_MS,
  );

/** With `--yes` nobody would read what is signed. */
export const canOfferWindow = ({ flags, terminal }: Session): boolean => !flags.yes && terminal.canAsk;

const cannotSign = (thrown: unknown): boolean =>
  thrown instanceof UmpireError ? thrown.status === 403 : isNoKey(thrown);

/** @returns whether it has opened a window */
const offerWindow = async (session: Session, why: string, wanted: WantedWindow): Promise<boolean> => {
  session.terminal.say(oneLine(why));
  try {
    session.terminal.say(openedText(await openWindow(session, wanted)));
    return true;
  } catch (thrown) {
    // Somebody who cannot sign still has to see the plan, which says what to ask a signer for.
    if (!cannotSign(thrown)) throw thrown;
    session.terminal.say(failureText(thrown));
    return false;
  }
};

/** Makes a plan. If it only lacks an access window, a person at a terminal is asked to sign one, and the plan is made again. */
export const planInWindow = async <Plan extends { readonly findings?: readonly Finding[] | undefined }>(
  session: Session,
  plan: () => Promise<Plan>,
  flags: { readonly plan?: boolean; readonly key?: string } = {},
): Promise<Plan> => {
  if (flags.plan || !canOfferWindow(session)) return plan();
  const offerFor = async (findings: readonly Finding[]): Promise<boolean> => {
    const wanted = neededWindow(findings);
    const why = errorsIn(findings)[0]?.message ?? '';
    return wanted !== null && offerWindow(session, why, { ...wanted, keyFile: flags.key });
  };
  let first: Plan;
  try {
    first = await plan();
  } catch (thrown) {
    if (thrown instanceof UmpireError && (await offerFor(thrown.findings))) return plan();
    throw thrown;
  }
  return (await offerFor(first.findings ?? [])) ? plan() : first;
};

/**
 * The same question for work that has begun, and that goes on waiting if the answer is no. Its findings may be older than a window.
 * @returns whether it has opened one
 */
export const offerAwaitedWindow = async (
  session: Session,
  needs: readonly WindowNeed[],
  keyFile?: string,
): Promise<boolean> => {
  if (needs.length === 0 || !canOfferWindow(session)) return false;
  const { windows } = await session.umpire.restrictions.get();
  const unmet = needs.filter((need) => !isCovered(need, windows));
  if (!unmet[0]) return false;
  const wanted = { ...windowFor(unmet), keyFile };
  return (await offerWindow(session, unmet[0].message, wanted).catch(nullIfDeclined)) ?? false;
};

/** A move that is resumed has not tried a cluster yet, so no finding says what it needs. */
const FOR_A_MOVE = {
  minutes: 30,
  message: 'The campaign has restricted clusters left, and they need an access window.',
};

/** A campaign names only the first cluster that waits, but one signature has to be enough for all that are left. */
export const offerCampaignWindow = async (session: Session, campaign: Campaign, keyFile?: string): Promise<void> => {
  const { campaigns, restrictions } = session.umpire;
  const [need] = [...needsIn(campaign.waitsFor), ...(campaign.kind === 'move' ? [FOR_A_MOVE] : [])];
  if (!need || !canOfferWindow(session)) return;
  const members = await Array.fromAsync(campaigns.allMembers(campaign));
  const left = members.filter(({ state }) => state === 'waiting' || state === 'under-way');
  const needs = (await restrictions.get()).clusters
    .filter(({ clusterId }) => left.some((member) => member.clusterId === clusterId))
    .map(({ customerId }) => ({ ...need, customerId }));
  await offerAwaitedWindow(session, needs, keyFile);
};
