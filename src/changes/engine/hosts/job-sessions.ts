import { Injectable } from '@nestjs/common';
import { ConnectionShelf } from './connection-shelf.ts';
import { Interruption } from './interruption.ts';
import { guardUnder, type LeaseKeeper } from './lease-keeper.ts';
import { hostsOf, type JobTarget } from '../job-kind.ts';
import { JobTools } from '../job-tools.ts';
import { Transcriber } from '../records/transcriber.ts';
import type { Journal } from '../run/journal.ts';
import { FreezeWatch } from '../../freeze/freeze-watch.ts';
import type { Plan } from '../../rules/jobs/plan.ts';
import { placeOf, type InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import { ChangeTurns } from '../../../inventory/hosts/change-turns.ts';
import { HostSession, type ChangeGuard } from '../../../inventory/hosts/host-session.ts';
import { Installation } from '../../../inventory/hosts/installation.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import type { GatedNode } from '../../rules/gates/gate.ts';

/** The hosts of one running job. Disposing closes the connections. */
export interface OpenSessions extends AsyncDisposable {
  readonly of: (hostId: string) => HostSession;
  /** Checked before each change on a host, and before a stage begins. */
  readonly guard: ChangeGuard;
  /** Aborted when all work on hosts has to stop. Its reason is `LeaseLost`, `ServiceFrozen` or `CutOff`. */
  readonly signal: AbortSignal;
  /** Empty for a job about an arbiter. */
  readonly nodes: readonly GatedNode[];
  /** The job's qnetd instance, and where it keeps its files. */
  readonly instanceId: string;
  readonly qnetd: InstancePlace;
}

/** Opens the hosts of a job for changes that are guarded by its lease and recorded in its transcript. */
@Injectable()
export class JobSessions {
  /** By the address of an arbiter, so that a new host does not wait for the one that it replaces. */
  private readonly turns = new Map<string, ChangeTurns>();

  constructor(
    private readonly shelf: ConnectionShelf,
    private readonly transcriber: Transcriber,
    private readonly tools: JobTools,
    private readonly freezes: FreezeWatch,
    private readonly installation: Installation,
  ) {}

  /** @param stop aborted when the service should stop */
  async open(
    journal: Pick<Journal, 'job' | 'currentStep'>,
    target: JobTarget,
    keeper: LeaseKeeper,
    stop: AbortSignal,
    observe = this.transcriber.live(journal.job.id, () => journal.currentStep),
  ): Promise<OpenSessions> {
    const nodes = nodesOf(journal.job.plan, target.cluster?.nodes ?? []);
    const hosts = hostsOf(target, nodes);
    const installation = await this.installation.id();
    const connections = this.shelf.take(journal.job.id) ?? this.shelf.open(hosts, observe);
    connections.observe(observe);
    connections.waitForRoutes();
    const interruption = new Interruption({ lost: keeper.signal, freeze: this.freezes.guard(), stop });
    const { signal } = interruption;
    // Closing a connection also ends what runs on the host (`programOf`), or a login that is still in progress.
    signal.addEventListener('abort', () => void connections.hosts.closeAll(), { once: true });
    const guard = guardUnder(keeper, this.tools.database, this.freezes);
    const addressOf = (hostId: string): string => hosts.find((host) => host.id === hostId)?.address ?? hostId;
    const arbiterIds = [target.arbiter.id, target.nextArbiter?.id];
    const guardOf = (hostId: string): ChangeGuard =>
      arbiterIds.includes(hostId) ? { ...guard, turns: this.turnsAt(addressOf(hostId)) } : guard;
    return {
      of: (hostId) =>
        new HostSession(hostId, addressOf(hostId), connections.hosts, guardOf(hostId), signal, installation),
      nodes,
      instanceId: target.instance.id,
      qnetd: placeOf(target.instance),
      guard,
      signal,
      [Symbol.asyncDispose]: async () => {
        interruption[Symbol.dispose]();
        await connections.hosts.closeAll();
      },
    };
  }

  private turnsAt(address: string): ChangeTurns {
    return this.turns.getOrInsertComputed(address, () => new ChangeTurns());
  }
}

/** Once the job has recorded a node that its plan found, the record counts, because a person may have corrected it since. */
export const nodesOf = ({ nodes: found }: Plan, recorded: readonly HostRef[]): readonly HostRef[] =>
  found?.map((node) => recorded.find(({ hostKeyId }) => hostKeyId === node.hostKeyId) ?? node) ?? recorded;
