import { Authorities } from '../../../certificates/authorities.ts';
import { hostStep, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { restoreDatabase, trustCa, type TrustPlace } from '../../steps/certificates/trust-authority.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

interface Input extends TrustPlace {
  readonly caId: string;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. null on an arbiter. */
  readonly votes: number | null;
}

/** Has one host refuse all certificates of a CA from the next handshake on. The CA stays in the database for the undo. */
export const distrustAuthority = hostStep({
  name: 'distrust-authority',
  title: 'Stop trusting the CA',
  undoTitle: 'Trust it again',
  needsNoWindow: true,
  uses: { authorities: Authorities },
  touchesQuorum: (direction, { votes }: Input) => direction === 'do' && votes !== null,

  async do({ host, input: { caId, database, votes, stage } }: HostStepWork<Input>, { authorities }): Promise<void> {
    const { nickname, sha256 } = await authorities.pemOf(caId);
    const onNode = votes === null || stage === null ? [] : [String(votes), stage];
    await host().change(SCRIPTS.distrustCa, { args: [database, nickname, sha256, ...onNode] });
  },

  /** On an arbiter, this step is planned only if the CA was trusted with exactly these flags. */
  async undo({ host, input }: HostStepWork<Input>, { authorities }): Promise<void> {
    if (input.stage !== null) return restoreDatabase(host(), input.stage, input.database);
    await trustCa(host(), input, await authorities.pemOf(input.caId));
  },
});

type Deletion = Pick<Input, 'caId' | 'database'>;

/** Deletes a CA that is no longer trusted, and its revocation list, from a live database. If this fails, the CA stays without any trust. */
export const deleteAuthority = hostStep({
  name: 'delete-authority',
  title: 'Delete the CA from the host',
  needsNoWindow: true,
  lasting: true,
  uses: { authorities: Authorities },

  async do(
    { host, subject, input: { caId, database } }: HostStepWork<Deletion, PassedOn>,
    { authorities },
  ): Promise<PassedOn> {
    const { nickname, sha256 } = await authorities.pemOf(caId);
    const deletion = () => host().change(SCRIPTS.withdrawCa, { args: [database, nickname, sha256] });
    return deleteForGood(deletion, (cause) => kept(subject, cause));
  },

  undo: null,
});

const kept = (subject: string, cause: Finding): Finding =>
  warning('old_ca_kept', subject, { cause: cause.code, detail: cause.message });
