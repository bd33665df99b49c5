import { databaseUnreadable, readCertificates } from '../../../certificates/seen-certificates.ts';
import { hostStep, StepFailure, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { refuseServers, ServerCertificates } from './server-certificates.ts';
import { revokedNickname, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { Database } from '../../../platform/database/database.ts';

interface FormerInput {
  /** The node's new database. */
  readonly database: string;
  readonly instanceId: string;
}

/** Makes a node's new database accept only the present host of its instance (invariant 32). */
export const refuseFormerHosts = hostStep({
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

const USES = { servers: ServerCertificates };
type Services = ServicesOf<typeof USES>;

/** Keeps a node from getting the new host's vote before the hand-over gives it the new database (invariant 32). */
export const refuseNewHost = hostStep({
  name: 'refuse-new-host',
  title: 'Make the present NSS database refuse the new host of qnetd',
  undoTitle: 'Take that back',
  uses: USES,

  async do(work: HostStepWork<NewInput, Added>, services): Promise<Added> {
    const { host, input, output, remember } = work;
    const nicknames = output?.nicknames ?? (await missingEntries(services, work));
    await remember({ nicknames });
    if (nicknames.length > 0)
      await refuseServers(host(), input.database, await services.servers.withIds([input.certificateId]));
    return { nicknames };
  },

  async undo({ host, input, output }: HostStepWork<NewInput, Added>): Promise<void> {
    for (const nickname of output?.nicknames ?? [])
      await host().change(SCRIPTS.trustCertificate, { args: [input.database, nickname] });
  },
});

const missingEntries = async (
  { servers }: Services,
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
