import { Injectable } from '@nestjs/common';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { error } from '../../../kernel/finding.ts';
import { clusterIdOf } from '../../engine/job-kind.ts';
import { AuthorizedKeys } from '../../steps/access/authorized-keys.ts';
import { keysOf } from '../../steps/access/rules/keys-on-node.ts';
import { hasGate, linesWith } from '../../../corosync/facts/access.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { Node } from '../../../inventory/clusters/cluster.entity.ts';
import { ClustersStore } from '../../../inventory/clusters/clusters.store.ts';
import { hostFailure, type HostSession } from '../../../inventory/hosts/host-session.ts';
import { readAccess } from '../../../inventory/hosts/read-access.ts';
import { ReadHosts } from '../../../inventory/hosts/read-hosts.ts';
import { theJob } from '../../../kernel/actor.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';

interface Input {
  /** If not, the node was restricted before, and an undo must not lift that. */
  readonly isFirst: boolean;
}

type Work = HostStepWork<unknown>;

/** Puts the service's key on a node behind the gate or lifts that, and finds out what a new login can do. */
@Injectable()
export class RestrictKey {
  constructor(
    private readonly database: Database,
    private readonly clusters: ClustersStore,
    private readonly authorized: AuthorizedKeys,
    private readonly reader: ReadHosts,
  ) {}

  /** It reads first, which needs no window: an earlier attempt, or a node that shares the file, may have made the change. */
  async change(work: Work, action: 'restrict' | 'lift'): Promise<void> {
    const { node, others } = await this.nodesOf(work);
    // Afterwards, new logins to the other nodes may be restricted too.
    if (action === 'restrict') await Promise.allSettled(others.map(({ id }) => work.hostOf(id).open()));
    const credential = await this.authorized.credentialOf(node);
    const keys = keysOf(credential);
    const { lines } = await readAccess(work.host());
    if (lines === null) throw new StepFailure(error('key_line_unknown', node.address, { reason: 'unread' }));
    const due = linesWith(lines, keys).filter((line) => (action === 'lift' ? hasGate(line) : line.state !== 'gated'));
    // Root is listed first, so the file of the service's own login changes last.
    for (const user of new Set(due.map((line) => line.user))) {
      const edit = { actor: theJob(work.job.id), host: node, credential, action, user, own: credential, keys };
      await this.authorized.edit(work.host(), edit);
    }
  }

  /** Asks with a new login, which replaces that of the session. */
  async passesGate(session: HostSession): Promise<boolean> {
    await session.logOut();
    return Boolean(answer(await session.read(SCRIPTS.lookLogin), 'gate'));
  }

  /** The job's own login stays open. */
  async isRestricted(work: Work): Promise<boolean> {
    const { node } = await this.nodesOf(work);
    return this.reader.many([node], work.signal, async (sessionOf) => {
      const session = sessionOf(node.id, node.address);
      if (!(await this.passesGate(session))) return false;
      // The gate stores this script, and needs it if Umpire is upgraded before the next regular reading.
      await session.read(SCRIPTS.lookNode);
      return refusesOtherCalls(session);
    });
  }

  private async nodesOf({ job, hostId }: Work): Promise<{ node: Node; others: Node[] }> {
    const { nodes } = await this.clusters.require(this.database.read, EVERYTHING, clusterIdOf(job));
    const node = nodes.find(({ id }) => id === hostId);
    if (!node) throw new Error(`node ${hostId} of job ${job.id} no longer exists`);
    return { node, others: nodes.filter((other) => other !== node) };
  }
}

/** This script never carries a window, and no allow-list allows it a further argument. */
const refusesOtherCalls = async (session: HostSession): Promise<boolean> => {
  try {
    await session.read(SCRIPTS.lookLogin, { args: ['not-allowed'] });
    return false;
  } catch (thrown) {
    if (hostFailure(thrown).code === 'window_needed') return true;
    throw thrown;
  }
};

const uses = { key: RestrictKey };

/**
 * sshd restricts only new logins, so the job's own can undo this without a window. After a restart of the service it has none, and an undo
 * then needs a window. The node is watched meanwhile.
 */
export const restrictKey = hostStep({
  name: 'restrict-key',
  title: 'Restrict Umpire’s SSH key',
  undoTitle: 'Lift the restriction of Umpire’s SSH key',
  uses,

  do: (work: HostStepWork<Input>, { key }): Promise<void> => key.change(work, 'restrict'),

  async undo(work: HostStepWork<Input>, { key }): Promise<void> {
    if (work.input.isFirst) await key.change(work, 'lift');
  },
});

export const proveRestriction = hostStep({
  name: 'prove-restriction',
  title: 'Check that a new login goes through the gate',
  needsNoWindow: true,
  uses,

  async do(work: HostStepWork<object>, { key }): Promise<void> {
    if (!(await key.isRestricted(work))) throw new StepFailure(error('restriction_not_proven', work.subject));
  },

  undo: null,
});

/** The job goes on with a new login, because its old one ends with the gate. */
export const liftRestriction = hostStep({
  name: 'lift-restriction',
  title: 'Lift the restriction of Umpire’s SSH key',
  undoTitle: 'Restrict Umpire’s SSH key',
  uses,

  async do(work: HostStepWork<object>, { key }): Promise<void> {
    await key.change(work, 'lift');
    if (await key.passesGate(work.host())) throw new StepFailure(error('restriction_not_lifted', work.subject));
  },

  undo: (work: HostStepWork<object>, { key }): Promise<void> => key.change(work, 'restrict'),
});
