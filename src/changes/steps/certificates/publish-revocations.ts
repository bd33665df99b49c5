import { Authorities, unwrap } from '../../../certificates/authorities.ts';
import { ImportRevocations } from '../../../certificates/import-revocations.ts';
import { Revocations } from '../../../certificates/revocations.ts';
import { readInstalledList, type InstalledList } from '../../../certificates/rules/installed-list.ts';
import type { RevocationReason } from '../../../certificates/rules/revocation.ts';
import { hostStep, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';
import { theJob, type Actor } from '../../../kernel/actor.ts';

interface Input {
  readonly caId: string;
  /** The certificate to revoke; null if a new database only gets the existing list. */
  readonly revoke: { readonly certificateId: string; readonly reason: RevocationReason } | null;
}

type Work = HostStepWork<Input>;

/** Where a list is published, and by whom. */
interface Publishing extends Pick<Work, 'host' | 'hostId' | 'subject' | 'qnetd'> {
  readonly input: Pick<Input, 'caId'>;
  readonly job: { readonly id: string };
  /** If it is no job. */
  readonly actor?: Actor;
}

/** How often to retry if another job publishes a list on the same arbiter at the same time. */
const MAX_TRIES = 5;

const USES = { revocations: Revocations, learning: ImportRevocations, authorities: Authorities };
type Services = ServicesOf<typeof USES>;

/**
 * Puts a CA's revocation list into the arbiter's live database. qnetd refuses the listed certificates within about 60 s. Open connections
 * stay, and other clusters are not affected.
 */
export const publishRevocations = hostStep({
  name: 'publish-revocations',
  title: 'Install the new revocation list',
  undoTitle: 'Install a list without this entry',
  uses: USES,

  async do(work: Work, services): Promise<void> {
    const { revoke } = work.input;
    // Read the arbiter's list first: if the certificate is already on it, this job must not take it off in an undo.
    const standing = await readList(services, work);
    if (revoke) await services.revocations.order(revoke.certificateId, revoke.reason, work.job.id);
    await publish(services, work, standing);
  },

  /** Publishes a new list without the certificate, because NSS does not accept an older one. If the list would be empty, removes it. */
  async undo(work: Work, services): Promise<void> {
    const { revocations, authorities } = services;
    const { caId, revoke } = work.input;
    // A new database is deleted as a whole.
    if (!revoke) return;
    const isOrdered = await revocations.isOrdered(revoke.certificateId);
    const standing = await readList(services, work).catch((thrown: unknown) => {
      if (isOrdered || !isUnreadable(thrown)) throw thrown;
      return null;
    });
    // The unreadable list is what made the step fail, before anything was revoked.
    if (!standing) return;
    await revocations.withdraw(revoke.certificateId, work.job.id);
    // Read the number before checking whether a list is needed: a list that another job orders in between has a higher number, and stays.
    const number = await revocations.lastNumber(caId);
    if (await revocations.isNeeded(caId)) return publish(services, work, standing);
    const { nickname } = await authorities.pemOf(caId);
    await work.host().change(SCRIPTS.withdrawRevocations, {
      args: [work.qnetd.database, nickname, String(number)],
      payload: { PAYLOAD_LEFT_OUT: standing.serials.join('\n') },
    });
    await revocations.withdrawn(caId, number);
  },
});

/** Publishes a CA's list as the records have it, without a new revocation. */
export const publishAgain = async (services: Services, work: Publishing): Promise<void> =>
  publish(services, work, await readList(services, work));

/** Reads the arbiter's current list, and saves what our database does not know yet. */
const readList = async (
  { revocations, learning, authorities }: Services,
  { host, hostId, input: { caId }, job, actor, qnetd, subject }: Publishing,
): Promise<InstalledList> => {
  const { nickname } = await authorities.pemOf(caId);
  const known = await revocations.lastNumber(caId);
  const args = [qnetd.database, nickname, String(known)];
  const list = unwrap(readInstalledList(await host().change(SCRIPTS.readRevocations, { args }), subject));
  await learning.run(list, { caId, arbiterId: hostId, jobId: job.id, actor });
  return list;
};

/**
 * Signs and publishes the list, together with the serials that are left out on purpose: withdrawn revocations, and expired certificates.
 * Starts over if the arbiter got another list in the meantime.
 */
const publish = async (
  services: Services,
  work: Publishing,
  standing: InstalledList,
  triesLeft = MAX_TRIES - 1,
): Promise<void> => {
  const { revocations, authorities } = services;
  const { host, input, job, actor = theJob(job.id), qnetd } = work;
  const { number, serials, base64 } = await revocations.sign(input.caId, actor);
  const { nickname } = await authorities.pemOf(input.caId);
  const listed = new Set(serials);
  const leftOut = standing.serials.filter((serial) => !listed.has(serial));
  try {
    await host().change(SCRIPTS.publishRevocations, {
      args: [qnetd.database, nickname, String(number)],
      payload: { PAYLOAD_CRL: base64, PAYLOAD_LEFT_OUT: leftOut.join('\n') },
    });
  } catch (thrown) {
    if (triesLeft === 0 || !isOvertaken(thrown)) throw thrown;
    return publish(services, work, await readList(services, work), triesLeft - 1);
  }
  await revocations.published(input.caId, number);
};

const isOvertaken = (thrown: unknown): boolean =>
  thrown instanceof HostRefusal && thrown.finding.code === 'crl_overtaken';

const isUnreadable = (thrown: unknown): boolean =>
  thrown instanceof HostRefusal && ['crl_not_read', 'crl_not_ours'].includes(thrown.finding.code);
