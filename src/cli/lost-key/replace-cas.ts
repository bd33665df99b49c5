import { setTimeout as pause } from 'node:timers/promises';
import { UmpireError, type CampaignSummary, type Umpire } from '../../../client/umpire.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { EXIT, type ExitCode } from '../exit.ts';
import { requireNoFreeze } from '../restore-behind.ts';
import type { Session } from '../session.ts';
import { counted, oneLine } from '../terminal/text.ts';

const PER_ROLLOVER_MS = 200;

interface Qnetd {
  readonly label: string;
  readonly arbiterId: string;
  readonly customerId: string | undefined;
}

const qnetdsThatCannotIssue = async (umpire: Umpire): Promise<Qnetd[]> => {
  const authorities = await Array.fromAsync(umpire.authorities.all());
  const keyless = authorities.filter(({ keyLost, issuingSince, retiringAt }) => keyLost && issuingSince && !retiringAt);
  return (await Array.fromAsync(umpire.arbiters.all())).flatMap(({ id: arbiterId, name, instances }) =>
    instances
      .filter(({ id, state }) => state === 'prepared' && keyless.some(({ instanceId }) => instanceId === id))
      .map(({ port, customerId }) => ({ label: `${name}:${port}`, arbiterId, customerId: customerId ?? undefined })),
  );
};

const start = async ({ umpire, terminal }: Session, { label, arbiterId, customerId }: Qnetd): Promise<void> => {
  try {
    const reason = `the CA key of ${label} is lost`;
    const started = await umpire.campaigns.create({ kind: 'ca-rollover', arbiterId, customerId, reason });
    if ('digest' in started) terminal.say(`The rollover of ${label} waits for a second person: umpire approvals`);
  } catch (thrown) {
    if (!(thrown instanceof UmpireError && thrown.code === 'rollover_under_way')) throw thrown;
  }
};

const rollovers = async (umpire: Umpire, state: CampaignSummary['state']): Promise<CampaignSummary[]> =>
  (await Array.fromAsync(umpire.campaigns.all({ state }))).filter(({ kind }) => kind === 'ca-rollover');

/** A rollover leaves no cluster behind, so one that waits for a host would otherwise look as if it hung. */
const awaitRollovers = async ({ umpire, terminal }: Session): Promise<void> => {
  const said = new Set<string>();
  for (;;) {
    const running = await rollovers(umpire, 'running');
    if (running.length === 0) return;
    const lines = [`Waiting for ${counted(running.length, 'rollover')}. Ctrl-C does not stop them.`];
    for (const campaign of running) {
      const { rollover } = await umpire.campaigns.get(campaign);
      lines.push(...(rollover?.waitsFor ?? []).map(({ subject, message }) => oneLine(`  ${subject}: ${message}`)));
    }
    for (const line of lines) if (!said.has(line)) terminal.say(line);
    for (const line of lines) said.add(line);
    // A large fleet must not use up the rate limit of the token.
    await pause(SECOND_MS + running.length * PER_ROLLOVER_MS);
  }
};

/** Starts a rollover for each qnetd whose CA has lost its key, and waits until none is running. */
export const replaceCas = async (session: Session, { detach }: { detach?: true }): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const qnetds = await qnetdsThatCannotIssue(umpire);
  if (qnetds.length > 0) {
    await requireNoFreeze(umpire, 'Run "umpire unfreeze" first.');
    terminal.say(qnetds.map(({ label }) => label).join('\n'));
    await session.confirm(`Replace the CA of ${counted(qnetds.length, 'qnetd')}?`);
    for (const qnetd of qnetds) await start(session, qnetd);
  }
  if (detach) return terminal.conclude('"umpire campaign" shows how far the rollovers are.', { items: qnetds });
  await awaitRollovers(session);
  const halted = [...(await rollovers(umpire, 'stopped')), ...(await rollovers(umpire, 'paused'))];
  const left = await qnetdsThatCannotIssue(umpire);
  const problems = [
    ...halted.map(({ id, state, reason }) => `The rollover "${reason}" is ${state}: umpire campaign watch ${id}`),
    ...left.map(({ label }) => `${label} cannot issue certificates yet.`),
  ];
  terminal.done(problems.join('\n') || 'Every qnetd has a CA that can issue certificates.', { items: left });
  return problems.length === 0 ? EXIT.yes : EXIT.person;
};
