import { setTimeout as wait } from 'node:timers/promises';
import { Unreachable, type Onboarding } from '../../../client/umpire.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';
import { counted, oneLine } from '../terminal/text.ts';

const EVERY_MS = 1_000;
const AGAIN = 'Run the same command again to continue.';

/** The lines go to standard output, unless that is for JSON. */
export const showLines = ({ terminal }: Session, { lines }: Pick<Onboarding, 'lines'>): void => {
  if (lines.length === 0) return;
  terminal.say(
    `Run one command as root on each node that has not connected. Each works once, within an hour, and gives Umpire root access to that node.\n`,
  );
  for (const line of lines) {
    if (terminal.format === 'json') terminal.say(line);
    else terminal.print(line);
    terminal.say('');
  }
};

/** "acme-pve: pve-1 has connected. Waiting for pve-2…" */
const progressOf = ({ name, nodes, stage, missingNodes }: Onboarding): string => {
  if (name === null) return `Waiting for ${missingNodes > 0 ? counted(missingNodes, 'node') : 'the nodes'} to connect…`;
  const labels = (some: Onboarding['nodes']): string => some.map((node) => node.name ?? node.address).join(', ');
  const present = nodes.filter(({ via }) => via !== null);
  const absent = nodes.filter(({ via }) => via === null);
  const waiting = stage === 'calling-in' ? ` Waiting for ${labels(absent)}…` : '';
  return oneLine(`${name}: ${labels(present)} ${present.length === 1 ? 'has' : 'have'} connected.${waiting}`);
};

/** Shows the nodes as they connect, until their cluster is registered. */
export const awaitCalls = async (
  session: Session,
  begun: Onboarding,
  proxy: string | undefined,
): Promise<Onboarding & { clusterId: string }> => {
  const { umpire, terminal } = session;
  const sayOnce = terminal.sayingChanges();
  const next = async (now: Onboarding): Promise<Onboarding> => {
    if (now.stage === 'ready') return umpire.onboardings.continue(now, { startQnetd: false });
    await wait(EVERY_MS);
    return umpire.onboardings.get(now);
  };
  const leave = (): void => {
    terminal.say(`\n${AGAIN}`);
    process.exit(130);
  };
  process.once('SIGINT', leave);
  try {
    // Until a node has been asked, the size of the cluster is only a guess.
    let isSizeKnown = begun.name !== null;
    for (let now = begun; ;) {
      const { clusterId, stage, name, findings, missingNodes, unusedLines } = now;
      if (clusterId !== null) return (sayOnce(progressOf(now)), { ...now, clusterId });
      if (stage !== 'ready' && stage !== 'calling-in')
        throw new Stop(EXIT.no, findings[0]?.code ?? 'refused', `${findingsText(findings)}\n${AGAIN}`);
      if (stage === 'calling-in') {
        sayOnce(progressOf(now));
        const isLarger = !isSizeKnown && name !== null && missingNodes > unusedLines;
        if (isLarger) showLines(session, await umpire.onboardings.invite(now, { proxy }));
        else if (missingNodes > 0 && unusedLines === 0)
          throw new Stop(EXIT.no, 'lines_expired', `The invitation commands have expired or were revoked. ${AGAIN}`);
        isSizeKnown ||= name !== null;
      }
      const before = now;
      now = await next(before).catch(async (thrown: unknown) => {
        if (!(thrown instanceof Unreachable)) throw thrown;
        terminal.say('Umpire does not answer. Waiting for it…');
        return untilItAnswers(session, before);
      });
    }
  } finally {
    process.off('SIGINT', leave);
  }
};

const untilItAnswers = async (session: Session, onboarding: Onboarding): Promise<Onboarding> => {
  for (;;) {
    await wait(EVERY_MS);
    try {
      return await session.umpire.onboardings.get(onboarding);
    } catch (thrown) {
      if (!(thrown instanceof Unreachable)) throw thrown;
    }
  }
};
