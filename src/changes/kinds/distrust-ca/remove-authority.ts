import { Injectable } from '@nestjs/common';
import { Authorities } from '../../../certificates/authorities.ts';
import { planned, type Step, type StepWork, type PassedOn } from '../../engine/step.ts';
import { restoreDatabase, trustCa, type TrustPlace } from '../../steps/certificates/trust-authority.ts';
import { deleteForGood } from '../../steps/delete-for-good.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { warning, type Finding } from '../../../kernel/finding.ts';

interface Input extends TrustPlace {
  readonly caId: string;
  /** Node votes that must be online, so that the cluster keeps quorum whatever the devices do. null on an arbiter. */
  readonly votes: number | null;
}

export const distrustAuthority = (subject: string, hostId: string, input: Input) =>
  planned('distrust-authority', subject, hostId, input);

/** Has one host refuse all certificates of a CA from the next handshake on. The CA stays in the database for the undo. */
@Injectable()
export class DistrustAuthority implements Step<Input> {
  readonly name = 'distrust-authority';

  constructor(private readonly authorities: Authorities) {}

  touchesQuorum(direction: 'do' | 'undo', { votes }: Input): boolean {
    return direction === 'do' && votes !== null;
  }

  async do({ host, input: { caId, database, votes, stage } }: StepWork<Input>): Promise<void> {
    const { nickname, sha256 } = await this.authorities.pemOf(caId);
    const onNode = votes === null || stage === null ? [] : [String(votes), stage];
    await host().change(SCRIPTS.distrustCa, { args: [database, nickname, sha256, ...onNode] });
  }

  /** On an arbiter, this step is planned only if the CA was trusted with exactly these flags. */
  async undo({ host, input }: StepWork<Input>): Promise<void> {
    if (input.stage !== null) return restoreDatabase(host(), input.stage, input.database);
    await trustCa(host(), input, await this.authorities.pemOf(input.caId));
  }
}

type Deletion = Pick<Input, 'caId' | 'database'>;

export const deleteAuthority = (subject: string, hostId: string, input: Deletion) => ({
  ...planned('delete-authority', subject, hostId, input),
  lasting: true,
});

/** Deletes a CA that is no longer trusted, and its revocation list, from a live database. If this fails, the CA stays without any trust. */
@Injectable()
export class DeleteAuthority implements Step<Deletion, PassedOn> {
  readonly name = 'delete-authority';
  readonly undo = null;

  constructor(private readonly authorities: Authorities) {}

  async do({ host, subject, input: { caId, database } }: StepWork<Deletion, PassedOn>): Promise<PassedOn> {
    const { nickname, sha256 } = await this.authorities.pemOf(caId);
    const deletion = () => host().change(SCRIPTS.withdrawCa, { args: [database, nickname, sha256] });
    return deleteForGood(deletion, (cause) => kept(subject, cause));
  }
}

const kept = (subject: string, cause: Finding): Finding =>
  warning('old_ca_kept', subject, { cause: cause.code, detail: cause.message });
