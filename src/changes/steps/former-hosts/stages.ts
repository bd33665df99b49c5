import { isLeftBehind, isNeeded } from '../../../inventory/arbiters/rules/dependency.ts';
import type { Destination, JobTarget } from '../../engine/job-kind.ts';
import type { SeenNode } from '../../rules/gates/situation.ts';
import type { Stage } from '../../rules/jobs/plan.ts';
import type { NssPlace } from '../certificates/host-certificate.ts';
import { jobStep, hostStep, StepFailure, type StepWork, type HostStepWork } from '../../engine/step.ts';
import { DependenciesStore } from '../../../inventory/arbiters/dependencies.store.ts';
import { Database } from '../../../platform/database/database.ts';
import { databaseUnreadable, readCertificates } from '../../../certificates/seen-certificates.ts';
import { revokedNickname, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { refuseServers, ServerCertificates } from './server-certificates.ts';

interface Input {
  readonly clusterId: string;
  /** Those that the plan knew. A promotion while the job runs adds another, which has to stay. */
  readonly dependencyIds: readonly string[];
}

/** Records that the devices and corosync.conf of a cluster need no qnetd but the one on its record. */
const recordArrival = jobStep({
  name: 'record-arrival',
  title: 'Record that the cluster needs no other qnetd',
  needsNoWindow: true,
  /** The other qnetds may be stopped afterwards, so the job cannot go back to them. */
  lasting: true,
  uses: { database: Database, dependencies: DependenciesStore },

  do({ input }: StepWork<Input>, { database, dependencies }): Promise<void> {
    return database.write((tx) => dependencies.remove(tx, input.clusterId, input.dependencyIds));
  },

  undo: null,
});

/**
 * Makes each database of a node accept only one host of the instance, where the CA cannot tell them apart. An instance that has always
 * had the same machine needs none of this, whatever its address.
 * @param nodes those that have a new database at `place.stage`
 */
export const refusalStages = (
  { target, to: { instance } }: { readonly target: JobTarget; readonly to: Destination },
  nodes: readonly SeenNode[],
  { stage, live }: NssPlace,
): Stage[] => {
  if (instance.formerHosts.length === 0) return [];
  const { id: instanceId, serverCertificateId: certificateId } = instance;
  const left = target.cluster?.dependencies.filter((dependency) => isLeftBehind(dependency, instanceId)) ?? [];
  const formerIds = left.map((dependency) => dependency.certificateId);
  const leaving = nodes.filter(({ facts }) => left.length > 0 && facts.database !== 'absent');
  return [
    nodes.map(({ address, id }) => refuseFormerHosts(address, id, { database: stage, instanceId })),
    leaving.map(({ address, id }) => refuseNewHost(address, id, { database: live, certificateId, formerIds })),
  ];
};

/** For the end of a job that leaves every device and corosync.conf pointing at the qnetd on record. */
export const arrivalStage = ({ cluster }: JobTarget): Stage => {
  const dependencyIds = cluster?.dependencies.filter(isNeeded).map(({ id }) => id) ?? [];
  return cluster && dependencyIds.length > 0
    ? [recordArrival(cluster.name, { clusterId: cluster.id, dependencyIds })]
    : [];
};

interface FormerInput {
  /** The node's new database. */
  readonly database: string;
  readonly instanceId: string;
}

/** Makes a node's new database accept only the present host of its instance (invariant 32). */
const refuseFormerHosts = hostStep({
  name: 'refuse-former-hosts',
  title: 'Make the new NSS database refuse the former hosts of qnetd',
  uses: { database: Database, arbiters: ArbitersStore, servers: ServerCertificates },

  async do({ host, input }: HostStepWork<FormerInput>, { database, arbiters, servers }): Promise<void> {
    const instance = await arbiters.findInstance(database.read, input.instanceId);
    if (!instance) throw new Error(`qnetd ${input.instanceId} no longer exists`);
    await refuseServers(host(), input.database, await servers.ofFormerHosts(instance));
  },

  /** The undo of `request-key` deletes the database. */
  undo: null,
});

interface NewInput {
  /** The node's live database. */
  readonly database: string;
  /** What the new host serves with. */
  readonly certificateId: string | null;
  /** What the hosts that the cluster is leaving serve with. */
  readonly formerIds: readonly (string | null)[];
}

interface Added {
  /** The entries that this step adds. Others were there before, and have to outlast its undo. */
  readonly nicknames: readonly string[];
}

/** Keeps a node from getting the new host's vote before the hand-over gives it the new database (invariant 32). */
const refuseNewHost = hostStep({
  name: 'refuse-new-host',
  title: 'Make the present NSS database refuse the new host of qnetd',
  undoTitle: 'Take that back',
  uses: { servers: ServerCertificates },

  async do(work: HostStepWork<NewInput, Added>, { servers }): Promise<Added> {
    const { host, input, output, remember } = work;
    const nicknames = output?.nicknames ?? (await missingEntries(servers, work));
    await remember({ nicknames });
    if (nicknames.length > 0) await refuseServers(host(), input.database, await servers.withIds([input.certificateId]));
    return { nicknames };
  },

  async undo({ host, input, output }: HostStepWork<NewInput, Added>): Promise<void> {
    for (const nickname of output?.nicknames ?? [])
      await host().change(SCRIPTS.trustCertificate, { args: [input.database, nickname] });
  },
});

const missingEntries = async (
  servers: ServerCertificates,
  { host, subject, input }: HostStepWork<NewInput, Added>,
): Promise<string[]> => {
  const seen = await readCertificates(host(), 'node', input.database);
  if (!seen) throw new StepFailure(databaseUnreadable(subject));
  const refused = seen.filter(({ trust }) => trust === TrustFlags.blockedCertificate).map(({ nickname }) => nickname);
  const accepted = async (ids: readonly (string | null)[]): Promise<string[]> =>
    (await servers.withIds(ids))
      .map(({ serial }) => revokedNickname(serial))
      .filter((nickname) => !refused.includes(nickname));
  // A job that was given up has already handed this node over.
  if ((await accepted(input.formerIds)).length === 0) return [];
  return accepted([input.certificateId]);
};
