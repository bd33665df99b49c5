import { setTimeout as pause } from 'node:timers/promises';
import {
  UmpireError,
  Unreachable,
  type Cluster,
  type Finding,
  type Node,
  type RebootLock,
} from '../../../client/umpire.ts';
import { MINUTE_MS, SECOND_MS } from '../../kernel/time.ts';
import { EXIT, Stop } from '../exit.ts';
import { errorsIn } from '../failure.ts';
import { pathOf, quoted } from '../find.ts';
import { findingsText } from '../terminal/terminal.ts';
import { duration } from '../terminal/text.ts';
import { environmentFor, runCommand } from './operator-command.ts';
import { usualOwner } from './own-locks.ts';
import { isDrainUndone, passingReasons, requestFor, showsPatch, type Run } from './plan-patch.ts';

/** What ssh exits with if it loses its connection, or gets none. */
const SSH_DISCONNECTED = 255;
/** Each request for a lock logs in to all nodes, so the pauses between refusals grow to this. */
const LONGEST_PAUSE_MS = 30 * SECOND_MS;
/** Each drain and return passes through these, so they are shown only if it takes longer than usual. */
const ROUTINE = ['host_in_maintenance', 'node_busy', 'node_not_drained', 'node_not_ready'];
const USUAL_MS = 2 * MINUTE_MS;

interface Waiting {
  readonly doing: string;
  readonly findings: readonly Finding[];
  /** What was shown of them. */
  readonly lines: readonly string[];
}

/** Takes one node through its lock. Whether the node may go, and whether it is back, is for the service to say. */
export class NodePatch {
  private waiting: Waiting = { doing: '', findings: [], lines: [] };

  constructor(
    private readonly run: Run,
    private readonly cluster: Cluster,
    private readonly node: Node,
    /** As last seen; at first, one that an earlier run has kept. */
    private lock: RebootLock | undefined,
  ) {}

  say(text: string): void {
    const prefix = `[${pathOf(this.cluster)} ${this.node.name ?? this.node.address}] `;
    this.run.session.terminal.say(text.replace(/^/gm, () => prefix));
  }

  /** @returns the released lock; null if another cluster has failed before this node got one */
  async patch(): Promise<RebootLock | null> {
    const first = await this.until(async () => (this.run.hasFailed ? null : this.requestOrGiveBack()));
    if (!first) return null;
    if (first.state === 'returning') {
      if (first.findings.some(({ params }) => params['reason'] === 'same-boot')) this.say(this.advice);
      const earlier = await this.awaitEndOf(first, 'Waiting for the end of the lock of an earlier run.');
      if (earlier.isBroken) throw lost(earlier);
      return showsPatch(this.run, earlier) ? earlier : this.patch();
    }
    const drained = await this.awaitEndOf(first, 'Draining the node.');
    if (drained.state === 'returning') await this.awaitEndOf(drained, 'Undoing the drain.');
    await this.confirmGrant(first);
    await this.runCommand(first);
    const { owner, reboot: rebooted } = this.run.flags;
    const asked = await this.until(async () => (this.lock = await this.locks.release(first, { owner, rebooted })));
    const ended = await this.awaitEndOf(asked, 'Waiting until the node and its guests are back.');
    if (!showsPatch(this.run, ended)) throw lost(ended);
    this.say('Patched. The lock is released.');
    return ended;
  }

  /** What to do after a failure. */
  get advice(): string {
    const { owner, again: skipsNone } = this.run.flags;
    const again = `To continue, run the same command again${skipsNone ? ', without --again' : ''}.`;
    if (this.lock?.endedAt !== null) return again;
    const { state, reboots } = this.lock;
    const danger = dangerIn(this.lock);
    if (danger) return `${findingsText([danger])}\nThe node keeps its lock. ${again}`;
    const whose = owner === usualOwner() ? '' : ` --owner ${quoted(owner)}`;
    const release = `umpire locks release ${quoted(pathOf(this.cluster))}${whose}`;
    return [
      `The node keeps its lock, which is ${state}. ${again}`,
      ...(state === 'granted' ? [`If you finish the node yourself: ${release}`] : []),
      ...(state === 'returning' && reboots ? ['If it has not rebooted, reboot it yourself first.'] : []),
      ...(reboots ? [`To skip the reboot and bring its guests back: ${release} --no-reboot`] : []),
    ].join('\n');
  }

  private get locks() {
    return this.run.session.umpire.rebootLocks;
  }

  private async request(): Promise<RebootLock> {
    return (this.lock = (await this.locks.create(requestFor(this.run, this.cluster, this.node))) as RebootLock);
  }

  /** A grant of an earlier run is of no use once its node is not drained any more. */
  private async requestOrGiveBack(): Promise<RebootLock> {
    try {
      return await this.request();
    } catch (thrown) {
      if (!this.lock || !isDrainUndone(findingsOf(thrown))) throw thrown;
      this.say('The node is no longer drained. Releasing its lock, to take a new one.');
      const { owner } = this.run.flags;
      return (this.lock = await this.locks.release(this.lock, { owner, rebooted: false, withdrawn: true }));
    }
  }

  /** The repeated request makes the service read the hosts again. It would take a new lock if this one had ended. */
  private async confirmGrant({ id }: RebootLock): Promise<void> {
    const lock = await this.until(async () => {
      this.lock = await this.locks.get(id);
      return this.lock.state === 'granted' ? this.request() : this.lock;
    });
    if (lock.id !== id || lock.state !== 'granted') throw lost(lock);
  }

  private async runCommand({ id }: RebootLock): Promise<void> {
    const { command, flags, interruption } = this.run;
    this.say('The lock is granted. Running your command.');
    const say = flags.interactive ? null : (line: string) => this.say(`| ${line}`);
    const ending = new AbortController();
    void this.abortInDanger(id, ending);
    const signal = AbortSignal.any([interruption, ending.signal]);
    const end = await runCommand(command, environmentFor(this.cluster, this.node), say, signal).finally(() =>
      ending.abort(),
    );
    if (end === 0) return;
    if (end !== SSH_DISCONNECTED || !flags.reboot)
      throw new Stop(EXIT.no, 'command_failed', `Your command has failed with ${end}.`);
    // The service releases the lock only after a reboot, so a failure of ssh cannot pass for one.
    this.say(`Your command has ended with ${end}, as ssh does when a node reboots. If it has failed, press Ctrl-C.`);
  }

  /** An upgrade that is cut short can be finished, whereas the reboot of the last node stops every guest. */
  private async abortInDanger(id: string, ending: AbortController): Promise<void> {
    while (!ending.signal.aborted) {
      await pause(2 * SECOND_MS, null, { ref: false });
      // The command may outlast a restart of Umpire.
      const lock = await this.locks.get(id).catch(() => null);
      if (ending.signal.aborted || !lock || !dangerIn(lock)) continue;
      this.lock = lock;
      const message = 'Your command was stopped. What it has begun on the node may go on, so look there now.';
      ending.abort(new Stop(EXIT.no, 'lock_unsafe', message));
    }
  }

  /** Waits while the lock is draining or returning, whichever it is now. */
  private async awaitEndOf({ id, state }: RebootLock, doing: string): Promise<RebootLock> {
    const usualUntil = Date.now() + USUAL_MS;
    return this.until(async () => {
      const lock = (this.lock = await this.locks.get(id));
      if (lock.state !== state || state === 'granted' || lock.endedAt !== null) return lock;
      this.progress(doing, lock.findings, ({ code }) => !ROUTINE.includes(code) || Date.now() > usualUntil);
      return undefined;
    });
  }

  /** Asks until there is an answer. That outlasts a restart of Umpire, and a refusal that only means "not now". */
  private async until<Answer>(ask: () => Promise<Answer | undefined>): Promise<Answer> {
    const { interruption: signal, flags } = this.run;
    const deadline = Date.now() + flags.timeout;
    let hasRebooted = false;
    for (let refusals = 0; ;) {
      signal.throwIfAborted();
      try {
        const answer = await ask();
        if (answer !== undefined) return answer;
      } catch (thrown) {
        const isAway = thrown instanceof Unreachable || (thrown instanceof UmpireError && thrown.status >= 500);
        const findings = findingsOf(thrown);
        // The command of a killed run can reboot the node, and a boot fails nearly every check for a moment.
        const rebooting = findings.find(({ code }) => code === 'node_not_back');
        hasRebooted ||= rebooting !== undefined;
        const reasons = hasRebooted ? errorsIn(findings) : passingReasons(findings);
        if (!isAway && reasons.length === 0) throw thrown;
        const doing = isAway ? 'Umpire does not answer. Waiting for it.' : 'Waiting for the lock.';
        this.progress(doing, reasons, (reason) => reason === (rebooting ?? reason));
        refusals += isAway ? 0 : 1;
      }
      if (Date.now() >= deadline) throw this.gaveUp();
      await pause(Math.min(SECOND_MS * 2 ** refusals, LONGEST_PAUSE_MS), null, { signal });
    }
  }

  /** Says what is new. The advice of the findings can wait, because most of them pass. */
  private progress(doing: string, findings: readonly Finding[], isShown: (finding: Finding) => boolean): void {
    const lines = [doing, ...findings.filter(isShown).map(({ message }) => message)];
    for (const line of lines) if (!this.waiting.lines.includes(line)) this.say(line);
    this.waiting = { doing, findings, lines };
  }

  private gaveUp(): Stop {
    const { doing, findings } = this.waiting;
    const message = `Gave up after ${duration(this.run.flags.timeout)}: ${doing}\n${findingsText(findings)}`;
    return new Stop(EXIT.unknown, 'timeout', message.trim());
  }
}

const findingsOf = (thrown: unknown): readonly Finding[] => (thrown instanceof UmpireError ? thrown.findings : []);

const dangerIn = ({ findings }: RebootLock): Finding | undefined => findings.find(({ code }) => code === 'lock_unsafe');

const lost = ({ state, isBroken, findings }: RebootLock): Stop => {
  const ending = state === 'failed' ? 'The drain has failed, and is undone.' : 'The lock has changed meanwhile.';
  const what = isBroken ? 'Somebody has broken the lock.' : ending;
  return new Stop(EXIT.no, 'lock_lost', `${what}\n${findingsText(findings)}`.trim(), findings);
};
