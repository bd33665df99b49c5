import { Injectable } from '@nestjs/common';
import { Authorities, unwrap } from '../../../certificates/authorities.ts';
import { ImportRevocations } from '../../../certificates/import-revocations.ts';
import { Revocations } from '../../../certificates/revocations.ts';
import type { RevocationReason } from '../../../certificates/rules/revocation.ts';
import { readInstalledList, type InstalledList } from '../../../certificates/rules/installed-list.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { planned, type Step, type StepWork } from '../../engine/step.ts';

interface Input {
  readonly caId: string;
  /** The certificate to revoke; null if a new database only gets the existing list. */
  readonly revoke: { readonly certificateId: string; readonly reason: RevocationReason } | null;
}

type Work = StepWork<Input>;

/** How often to retry if another job publishes a list on the same arbiter at the same time. */
const MAX_TRIES = 5;

export const publishRevocations = (subject: string, hostId: string, input: Input) =>
  planned('publish-revocations', subject, hostId, input);

/**
 * Puts a CA's revocation list into the arbiter's live database. qnetd refuses the listed certificates within about 60 s. Open connections
 * stay, and other clusters are not affected.
 */
@Injectable()
export class PublishRevocations implements Step<Input> {
  readonly name = 'publish-revocations';

  constructor(
    private readonly revocations: Revocations,
    private readonly learning: ImportRevocations,
    private readonly authorities: Authorities,
  ) {}

  async do(work: Work): Promise<void> {
    const { revoke } = work.input;
    // Read the arbiter's list first: if the certificate is already on it, this job must not take it off in an undo.
    const standing = await this.standing(work);
    if (revoke) await this.revocations.order(revoke.certificateId, revoke.reason, work.job.id);
    await this.publish(work, standing);
  }

  /** Publishes a new list without the certificate, because NSS does not accept an older one. If the list would be empty, removes it. */
  async undo(work: Work): Promise<void> {
    const { caId, revoke } = work.input;
    // A new database is deleted as a whole.
    if (!revoke) return;
    const isOrdered = await this.revocations.isOrdered(revoke.certificateId);
    const standing = await this.standing(work).catch((thrown: unknown) => {
      if (isOrdered || !isUnreadable(thrown)) throw thrown;
      return null;
    });
    // The unreadable list is what made the step fail, before anything was revoked.
    if (!standing) return;
    await this.revocations.withdraw(revoke.certificateId, work.job.id);
    // Read the number before checking whether a list is needed: a list that another job orders in between has a higher number, and stays.
    const number = await this.revocations.lastNumber(caId);
    if (await this.revocations.isNeeded(caId)) return this.publish(work, standing);
    const { nickname } = await this.authorities.pemOf(caId);
    await work.host().change(SCRIPTS.withdrawRevocations, {
      args: [work.qnetd.database, nickname, String(number)],
      payload: { PAYLOAD_LEFT_OUT: standing.serials.join('\n') },
    });
    await this.revocations.withdrawn(caId, number);
  }

  /** Reads the arbiter's current list, and saves what our database does not know yet. */
  private async standing({ host, hostId, input: { caId }, job, qnetd, subject }: Work): Promise<InstalledList> {
    const { nickname } = await this.authorities.pemOf(caId);
    const known = await this.revocations.lastNumber(caId);
    const args = [qnetd.database, nickname, String(known)];
    const list = unwrap(readInstalledList(await host().change(SCRIPTS.readRevocations, { args }), subject));
    await this.learning.run(list, { caId, arbiterId: hostId ?? job.arbiterId, jobId: job.id });
    return list;
  }

  /**
   * Signs and publishes the list, together with the serials that are left out on purpose: withdrawn revocations, and expired certificates.
   * Starts over if the arbiter got another list in the meantime.
   */
  private async publish(work: Work, standing: InstalledList, triesLeft = MAX_TRIES - 1): Promise<void> {
    const { host, input, job, qnetd } = work;
    const { number, serials, base64 } = await this.revocations.sign(input.caId, job.id);
    const { nickname } = await this.authorities.pemOf(input.caId);
    const listed = new Set(serials);
    const leftOut = standing.serials.filter((serial) => !listed.has(serial));
    try {
      await host().change(SCRIPTS.publishRevocations, {
        args: [qnetd.database, nickname, String(number)],
        payload: { PAYLOAD_CRL: base64, PAYLOAD_LEFT_OUT: leftOut.join('\n') },
      });
    } catch (thrown) {
      if (triesLeft === 0 || !isOvertaken(thrown)) throw thrown;
      return this.publish(work, await this.standing(work), triesLeft - 1);
    }
    await this.revocations.published(input.caId, number);
  }
}

const isOvertaken = (thrown: unknown): boolean =>
  thrown instanceof HostRefusal && thrown.finding.code === 'crl_overtaken';

const isUnreadable = (thrown: unknown): boolean =>
  thrown instanceof HostRefusal && ['crl_not_read', 'crl_not_ours'].includes(thrown.finding.code);
