import { Inject, Injectable } from '@nestjs/common';
import { newestOf } from '../backups/rules/schedule.ts';
import { readBackupName } from '../backups/stored-backups.ts';
import { HostWork, type SessionOf } from '../changes/engine/hosts/host-work.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { answer } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import { OwnStandby, type ServerPair } from '../failover/own-standby.ts';
import { StandbyCopiesStore, type StandbyCopy } from '../failover/standby-copies.store.ts';
import { TestResults } from '../failover/test-results.ts';
import { HostRefusal } from '../inventory/hosts/host-session.ts';
import { error, warning, type Finding } from '../kernel/finding.ts';
import type { Recurrence } from '../kernel/schedule.ts';
import { Clock, MINUTE_MS } from '../kernel/time.ts';
import { localRecurrence } from '../platform/clock/cron.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { Database } from '../platform/database/database.ts';
import { SshFailure } from '../platform/ssh/ssh-failure.ts';
import { VERSION } from '../platform/version.ts';
import { KeptConnections } from '../votes/read/kept-connections.ts';
import { AskStandby } from './ask-standby.ts';
import { isTestDue } from './rules/due.ts';
import { SendCopy } from './send-copy.ts';

const TEST_MS = 20 * MINUTE_MS;

/** What a round has found out about the copy. */
type Outcome = Partial<StandbyCopy>;

/** Brings the copy of Umpire on the standby up to date and tests it. While nothing is due, it only reads. */
@Injectable()
export class UpdateCopy {
  private readonly repeat: Repeat;
  private readonly schedule: Recurrence | null;

  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly copies: StandbyCopiesStore,
    private readonly send: SendCopy,
    private readonly ask: AskStandby,
    private readonly connections: KeptConnections,
    private readonly work: HostWork,
    private readonly freezes: FreezeStore,
    private readonly results: TestResults,
    @Inject(CONFIG) config: Config,
    private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('update-standby-copy', (stop) => this.run(stop));
    this.schedule = config.arbiterTestsCron === null ? null : localRecurrence(config.arbiterTestsCron);
  }

  wake(): void {
    void this.repeat.wake();
  }

  private async run(stop: AbortSignal): Promise<void> {
    await this.connections.closeIdle();
    const pair = await this.own.pair();
    if (!pair) return;
    const outcome = await this.update(pair, stop).catch((thrown: unknown) => this.failed(findingOf(thrown, pair)));
    const copy = { ...pair.copy, ...outcome };
    if (stop.aborted || JSON.stringify(copy) === JSON.stringify(pair.copy)) return;
    await this.database.write((tx) => this.copies.update(tx, copy));
    // A repeated request has cleared the failure that the checks of the arbiter may still have.
    const isNews = pair.copy.testedAt === null || copy.finding?.code !== pair.copy.finding?.code;
    if (isNews) this.results.announce(pair.arbiter.id);
  }

  private failed(finding: Finding | undefined): Outcome {
    return { tested: null, testedAt: this.clock.now(), finding };
  }

  private async update(pair: ServerPair, stop: AbortSignal): Promise<Outcome> {
    const { arbiter, standby, copy } = pair;
    const server = await this.own.serverId(arbiter);
    const read = await this.connections.read(standby, stop, (host) => host.read(SCRIPTS.lookCopy, { args: [server] }));
    if (read.ok && answer(read.value, 'answer') === 'took-over') return this.stopThisServer(pair, stop);
    if ((await this.freezes.find(this.database.read)).frozen) return {};
    if (!read.ok) return this.failed(read.findings[0]);
    const seen = read.value;
    const contents = await this.send.contentsFor(pair);
    const there = (answer(seen, 'backups') ?? '').split('\n').flatMap((name) => readBackupName(name) ?? []);
    const now = this.clock.now();
    const changes = await this.send.backupsFor(pair, there, now);
    const backupAt = newestOf([...there, ...changes.send].filter(({ at }) => at <= now));
    const tested = sha256(JSON.stringify([answer(seen, 'release'), backupAt]));
    const isDue = isTestDue(copy, tested, this.schedule, now);
    const hasKey = copy.copiesKey || (answer(seen, 'key')?.startsWith(contents.keyDigest) ?? false);
    if (!isDue && answer(seen, 'digest') === contents.digest) return { hasKey };
    const send = async (sessionOf: SessionOf): Promise<Outcome> => {
      const canAsk = await this.send.putContents(sessionOf, pair, server, contents);
      if (!isDue) return {};
      await this.send.putBackups(sessionOf, pair, changes);
      const finding = await this.test(sessionOf, pair, canAsk);
      return { hasKey, backupAt, tested, testedAt: this.clock.now(), finding };
    };
    return (await this.work.together('standby', standby.id, [arbiter, standby], send, stop)) ?? {};
  }

  private async stopThisServer(pair: ServerPair, stop: AbortSignal): Promise<Outcome> {
    const stopped = await this.ask.stopThisServer(pair, stop);
    return stopped.ok ? {} : this.failed(stopped.findings[0]);
  }

  private async test(sessionOf: SessionOf, { standby }: ServerPair, canAsk: boolean): Promise<Finding | null> {
    try {
      const said = await sessionOf(standby).change(SCRIPTS.testCopy, { args: [VERSION], timeoutMs: TEST_MS });
      if (canAsk && said.trim() === 'seen') return null;
      return warning('standby_cannot_check', standby.name, { reason: canAsk ? 'from-standby' : 'to-standby' });
    } catch (thrown) {
      if (thrown instanceof HostRefusal) return thrown.finding;
      throw thrown;
    }
  }
}

const findingOf = (thrown: unknown, { standby }: ServerPair): Finding =>
  thrown instanceof SshFailure || thrown instanceof HostRefusal
    ? thrown.finding
    : error('standby_copy_failed', standby.name, { detail: thrown instanceof Error ? thrown.message : String(thrown) });
