import { Injectable } from '@nestjs/common';
import { databaseUnreadable, readCertificates } from '../../../certificates/seen-certificates.ts';
import { revokedNickname, TrustFlags } from '../../../corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { ArbitersStore } from '../../../inventory/arbiters/arbiters.store.ts';
import { Database } from '../../../platform/database/database.ts';
import { planned, StepFailure, type Step, type StepWork } from '../../engine/step.ts';
import { refuseServers, ServerCertificates } from './server-certificates.ts';

interface FormerInput {
  /** The node's new database. */
  readonly database: string;
  readonly instanceId: string;
}

export const refuseFormerHosts = (subject: string, hostId: string, input: FormerInput) =>
  planned('refuse-former-hosts', subject, hostId, input);

/** Makes a node's new database accept only the present host of its instance (invariant 32). */
@Injectable()
export class RefuseFormerHosts implements Step<FormerInput> {
  readonly name = 'refuse-former-hosts';
  /** The undo of `request-key` deletes the database. */
  readonly undo = null;

  constructor(
    private readonly database: Database,
    private readonly arbiters: ArbitersStore,
    private readonly servers: ServerCertificates,
  ) {}

  async do({ host, input }: StepWork<FormerInput>): Promise<void> {
    const instance = await this.arbiters.findInstance(this.database.read, input.instanceId);
    if (!instance) throw new Error(`qnetd instance ${input.instanceId} no longer exists`);
    await refuseServers(host(), input.database, await this.servers.ofFormerHosts(instance));
  }
}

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

export const refuseNewHost = (subject: string, hostId: string, input: NewInput) =>
  planned('refuse-new-host', subject, hostId, input);

/** Keeps a node from getting the new host's vote before the hand-over gives it the new database (invariant 32). */
@Injectable()
export class RefuseNewHost implements Step<NewInput, Added> {
  readonly name = 'refuse-new-host';

  constructor(private readonly servers: ServerCertificates) {}

  async do(work: StepWork<NewInput, Added>): Promise<Added> {
    const { host, input, output, remember } = work;
    const nicknames = output?.nicknames ?? (await this.missing(work));
    await remember({ nicknames });
    if (nicknames.length > 0)
      await refuseServers(host(), input.database, await this.servers.withIds([input.certificateId]));
    return { nicknames };
  }

  async undo({ host, input, output }: StepWork<NewInput, Added>): Promise<void> {
    for (const nickname of output?.nicknames ?? [])
      await host().change(SCRIPTS.trustCertificate, { args: [input.database, nickname] });
  }

  private async missing({ host, subject, input }: StepWork<NewInput, Added>): Promise<string[]> {
    const seen = await readCertificates(host(), 'node', input.database);
    if (!seen) throw new StepFailure(databaseUnreadable(subject));
    const refused = seen.filter(({ trust }) => trust === TrustFlags.blockedCertificate).map(({ nickname }) => nickname);
    const accepted = async (ids: readonly (string | null)[]): Promise<string[]> =>
      (await this.servers.withIds(ids))
        .map(({ serial }) => revokedNickname(serial))
        .filter((nickname) => !refused.includes(nickname));
    // A job that was given up has already handed this node over.
    if ((await accepted(input.formerIds)).length === 0) return [];
    return accepted([input.certificateId]);
  }
}
