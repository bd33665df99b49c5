import {
  Inject,
  Injectable,
  type BeforeApplicationShutdown,
  type OnApplicationBootstrap,
  type OnModuleInit,
} from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import { FreezeSwitch } from '../changes/freeze/freeze-switch.ts';
import { FreezeStore } from '../changes/freeze/freeze.store.ts';
import { answer } from '../corosync/facts/sections.ts';
import { SCRIPTS } from '../corosync/scripts.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { ReadHosts } from '../inventory/hosts/read-hosts.ts';
import { THE_SERVICE } from '../kernel/actor.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import { MINUTE_MS, SECOND_MS } from '../kernel/time.ts';
import { Loops, type Repeat } from '../platform/clock/loops.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { KeptConnections } from '../votes/read/kept-connections.ts';
import { Watchers } from '../votes/store/watchers/watchers.ts';
import { NoticeRestore } from './notice-restore.ts';
import { RestoresStore } from './restores.store.ts';

/** The start and the shutdown wait this long for a silent arbiter. */
const BRIEFLY_MS = 3 * SECOND_MS;
const PATIENTLY_MS = 15 * SECOND_MS;

/** The time and the id of an entry of the audit log. */
const MARK = /^(\d{1,15}) ([0-9a-f-]{36})$/;

/** At its start and its stop a process visits all arbiters, and in between those that it watches. */
type Which = 'all' | 'watched';

/**
 * Notes the newest entry of the audit log on every arbiter. A database that lacks an entry that an arbiter knows was restored, or is a
 * second copy. The first check comes before any job or campaign continues.
 */
@Injectable()
export class HistoryMarks implements OnModuleInit, OnApplicationBootstrap, BeforeApplicationShutdown {
  private readonly repeat: Repeat;
  /** By the id of the arbiter: the mark that it has, and when to try one again that did not answer. */
  private readonly marks = new Map<string, string>();
  private readonly notBefore = new Map<string, number>();

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly hosts: ReadHosts,
    // In a large fleet the log never rests, and logging in to every arbiter each time would stall the service.
    private readonly connections: KeptConnections,
    private readonly audit: AuditStore,
    private readonly restores: RestoresStore,
    private readonly notice: NoticeRestore,
    private readonly freezes: FreezeStore,
    private readonly freezeSwitch: FreezeSwitch,
    private readonly watchers: Watchers,
    @Inject(CONFIG) private readonly config: Config,
    loops: Loops,
  ) {
    this.repeat = loops.add('mark-history', (stop) =>
      this.markAll(AbortSignal.any([stop, AbortSignal.timeout(PATIENTLY_MS)]), 'watched'),
    );
  }

  async onModuleInit(): Promise<void> {
    if (await this.restores.unnoticed(this.database.read)) await this.notice.run('backup');
    else if (this.config.startFrozen !== 'no') await this.visitAll(AbortSignal.timeout(BRIEFLY_MS), null, 'all');
    if (this.config.startFrozen === 'yes')
      await this.database.write((tx) => this.freezeSwitch.freezeIn(tx, THE_SERVICE, 'UMPIRE_START_FROZEN is set'));
  }

  onApplicationBootstrap(): void {
    this.repeat.start();
  }

  async beforeApplicationShutdown(): Promise<void> {
    await this.repeat.stop();
    if (this.repeat.runsHere) await this.markAll(AbortSignal.timeout(BRIEFLY_MS), 'all').catch(() => undefined);
  }

  private async markAll(until: AbortSignal, which: Which): Promise<void> {
    await this.connections.closeIdle();
    const newest = await this.audit.newest(this.database.read);
    if (newest && !(await this.freezes.find(this.database.read)).frozen)
      await this.visitAll(until, `${newest.at} ${newest.id}`, which);
  }

  /** @param mark null to leave the arbiters as they are */
  private async visitAll(until: AbortSignal, mark: string | null, which: Which): Promise<void> {
    const isDue = ({ id }: Arbiter): boolean =>
      this.marks.get(id) !== mark && (this.notBefore.get(id) ?? 0) <= performance.now();
    const serving = await this.arbiters.servingIds(this.database.read);
    const arbiters = (await this.arbiters.all(this.database.read)).filter(
      ({ id, standbyFor }) =>
        serving.has(standbyFor ?? id) && (which === 'all' || this.watchers.owns(standbyFor ?? id)),
    );
    const visits = arbiters.filter(isDue).map(async (arbiter) => {
      const kept = mark === null ? undefined : this.connections.to(arbiter);
      const visit = await this.hosts.one(arbiter, until, (host) => this.visit(host, arbiter.id, mark), kept);
      if (!visit.ok || until.aborted) await this.connections.close(arbiter);
      if (!visit.ok && mark !== null) this.notBefore.set(arbiter.id, performance.now() + MINUTE_MS);
      return visit.ok && visit.value === 'ahead';
    });
    if ((await Promise.all(visits)).includes(true)) await this.notice.run('hosts');
  }

  private async visit(host: HostSession, id: string, mark: string | null): Promise<'ahead' | 'in-step'> {
    const exchange = async (...args: string[]) => answer(await host.read(SCRIPTS.historyMark, { args }), 'mark') ?? '';
    const found = await exchange();
    if (await this.isAhead(found)) return 'ahead';
    // Another process may have replaced it in between. Then it is checked again next time.
    if (mark !== null && (await exchange(found, mark)) === found) this.marks.set(id, mark);
    return 'in-step';
  }

  /** Marks from before the last restore belong to the history that was lost then. */
  private async isAhead(mark: string): Promise<boolean> {
    const [, at, id] = MARK.exec(mark) ?? [];
    if (id === undefined || (await this.audit.find(this.database.read, EVERYTHING, id))) return false;
    const restore = await this.restores.latest(this.database.read);
    return Number(at) > (restore?.noticedAt ?? 0);
  }
}
