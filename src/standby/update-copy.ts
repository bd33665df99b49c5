import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Inject, Injectable, type BeforeApplicationShutdown } from '@nestjs/common';
import { RegularBackups } from '../backups/regular-backups.ts';
import { newestOf } from '../backups/rules/schedule.ts';
import { readBackupName } from '../backups/stored-backups.ts';
import { HostWork, type SessionOf } from '../changes/engine/hosts/host-work.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { answer } from '../corosync/facts/sections.ts';
import { ASK_STANDBY, SCRIPTS } from '../corosync/scripts.ts';
import { OwnStandby, type ServerPair } from '../failover/own-standby.ts';
import { StandbyCopiesStore } from '../failover/standby-copies.store.ts';
import type { StandbyCopy } from '../failover/standby-copy.entity.ts';
import { TestResults } from '../failover/test-results.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import { HostRefusal, type HostSession } from '../inventory/hosts/host-session.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { error, warning, type Finding } from '../kernel/finding.ts';
import type { Recurrence } from '../kernel/schedule.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { MINUTE_MS, type Clock } from '../kernel/time.ts';
import { CLOCK } from '../platform/clock/clock.ts';
import { localRecurrence } from '../platform/clock/cron.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { Database } from '../platform/database/database.ts';
import { SshFailure } from '../platform/ssh/ssh-failure.ts';
import { VERSION } from '../platform/version.ts';
import { ConnectionPool } from '../votes/read/connection-pool.ts';
import { CopyContents, type Contents } from './copy-contents.ts';
import { backupChanges, isTestDue, type BackupChanges } from './rules/due.ts';

const TEST_MS = 20 * MINUTE_MS;

/** What a round has found out about the copy. */
type Outcome = Partial<StandbyCopy>;

/** Small enough for little memory on both sides, and for jobs to get their turn on the standby in between. */
const PIECE_BYTES = 4 * 2 ** 20;
const PIECE_MS = 5 * MINUTE_MS;

const compress = promisify(gzip);

/** It appears on the standby complete or not at all. @param replaced the backups that are deleted there afterwards */
const sendBackup = async (
  standby: HostSession,
  directory: string,
  name: string,
  replaced: readonly string[],
): Promise<void> => {
  const digest = createHash('sha256');
  let offset = 0;
  const put = async (piece: Buffer, ...last: string[]): Promise<void> => {
    const payload = { PAYLOAD_PIECE: (await compress(piece, { level: 1 })).toString('base64') };
    await standby.change(SCRIPTS.putBackup, { args: [name, String(offset), ...last], payload, timeoutMs: PIECE_MS });
    offset += piece.length;
  };
  const pieces: AsyncIterable<Buffer> = createReadStream(join(directory, name), { highWaterMark: PIECE_BYTES });
  for await (const piece of pieces) {
    digest.update(piece);
    await put(piece);
  }
  await put(Buffer.alloc(0), digest.digest('hex'), ...replaced);
};

/** Brings the copy of Umpire on the standby up to date and tests it. While nothing is due, it only reads. */
@Injectable()
export class UpdateCopy implements BeforeApplicationShutdown {
  private readonly repeat: Repeat;
  private readonly schedule: Recurrence | null;
  private readonly connections: ConnectionPool;

  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly copies: StandbyCopiesStore,
    private readonly contents: CopyContents,
    private readonly backups: RegularBackups,
    private readonly hosts: ReadHosts,
    private readonly credentials: HostsStore,
    private readonly work: HostWork,
    private readonly freezes: FreezeStore,
    private readonly results: TestResults,
    reach: ReachHosts,
    @Inject(CONFIG) private readonly config: Config,
    @Inject(CLOCK) private readonly clock: Clock,
    loops: Loops,
  ) {
    this.repeat = loops.add('update-standby-copy', (stop) => this.run(stop));
    this.schedule = config.arbiterTestsCron === null ? null : localRecurrence(config.arbiterTestsCron);
    this.connections = new ConnectionPool((host) => reach.connections([host]), clock, MINUTE_MS);
  }

  wake(): void {
    void this.repeat.wake();
  }

  beforeApplicationShutdown(): Promise<void> {
    return this.connections.closeAll();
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
    const server = await this.contents.serverId(arbiter);
    const kept = this.connections.to(standby);
    const read = await this.hosts.one(standby, stop, (host) => host.read(SCRIPTS.lookCopy, { args: [server] }), kept);
    if (read.ok && answer(read.value, 'answer') === 'took-over') return this.stopThisServer(pair, stop);
    if ((await this.freezes.find(this.database.read)).frozen) return {};
    if (!read.ok) return this.failed(read.findings[0]);
    const seen = read.value;
    const contents = await this.contents.of(pair);
    const there = (answer(seen, 'backups') ?? '').split('\n').flatMap((name) => readBackupName(name) ?? []);
    const now = this.clock.now();
    const days = this.config.backups?.days ?? Infinity;
    const here = await this.backups.list();
    const installedAt = (await this.credentials.findInstallation(this.database.read))?.createdAt ?? now;
    const changes = backupChanges({ here, there, requestedAt: copy.requestedAt, installedAt, days, now });
    const backupAt = newestOf([...there, ...changes.send].filter(({ at }) => at <= now));
    const tested = sha256(JSON.stringify([answer(seen, 'release'), backupAt]));
    const isDue = isTestDue(copy, tested, this.schedule, now);
    const hasKey = copy.copiesKey || (answer(seen, 'key')?.startsWith(contents.keyDigest) ?? false);
    if (!isDue && answer(seen, 'digest') === contents.digest) return { hasKey };
    return this.onBoth(pair, stop, async (sessionOf) => {
      const canAsk = await this.putContents(sessionOf, pair, server, contents);
      if (!isDue) return {};
      await this.putBackups(sessionOf, pair, changes);
      const finding = await this.test(sessionOf, pair, canAsk);
      return { hasKey, backupAt, tested, testedAt: this.clock.now(), finding };
    });
  }

  /** It was only cut off, or could not ask at its boot. Neither a change freeze nor a lease may delay this (invariant 32). */
  private async stopThisServer({ arbiter }: ServerPair, stop: AbortSignal): Promise<Outcome> {
    const stopped = await this.hosts.one(arbiter, stop, (host) => host.wait(ASK_STANDBY, ['replaced'], MINUTE_MS));
    return stopped.ok ? {} : this.failed(stopped.findings[0]);
  }

  private async onBoth(
    { arbiter, standby }: ServerPair,
    stop: AbortSignal,
    work: (sessionOf: SessionOf) => Promise<Outcome>,
  ): Promise<Outcome> {
    return (await this.work.together('standby', standby.id, [arbiter, standby], work, stop)) ?? {};
  }

  /** @returns whether this server can ask the standby at its boot */
  private async putContents(
    sessionOf: SessionOf,
    { arbiter, standby }: ServerPair,
    server: string,
    { payload, digest }: Contents,
  ): Promise<boolean> {
    const own = [voteAddressOf(arbiter), String(arbiter.sshPort)];
    const credential = await this.credentials.findCredential(this.database.read, EVERYTHING, standby.credentialId);
    const other = [credential?.user ?? 'root', standby.address, String(standby.sshPort), voteAddressOf(standby)];
    const first = await sessionOf(arbiter).change(SCRIPTS.putAsk, { args: ['key'] });
    const second = await sessionOf(standby).change(SCRIPTS.putCopy, {
      args: [server, ...own, digest],
      payload: { ...payload, PAYLOAD_FIRST: first },
    });
    const said = await sessionOf(arbiter).change(SCRIPTS.putAsk, {
      args: ['put', ...own, ...other],
      payload: { PAYLOAD_PROGRAM: ASK_STANDBY.text, PAYLOAD_STANDBY: second },
    });
    return said.trim() === 'standby';
  }

  private async putBackups(sessionOf: SessionOf, { standby }: ServerPair, { send, remove }: BackupChanges) {
    for (const backup of send) {
      const replaced = backup === send.at(-1) ? remove.map(({ name }) => name) : [];
      await sendBackup(sessionOf(standby), this.config.backups?.directory ?? '', backup.name, replaced);
    }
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
