import { Authorities, type CaPem } from '../../../certificates/authorities.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';

/** A database, and the flags of `certutil -t` with which it should trust a CA. */
export interface TrustPlace {
  readonly database: string;
  readonly trust: string;
  /**
   * The name for a copy of a node's database, so that an undo can restore every byte. null on an arbiter, where other jobs may change the
   * database in the meantime, so an undo only reverts this change.
   */
  readonly stage: string | null;
}

/** Running this twice has the same result as running it once. */
export const trustCa = async (host: HostSession, place: TrustPlace, ca: CaPem): Promise<void> => {
  const { database, trust, stage } = place;
  const { nickname, sha256, pem } = ca;
  await host.change(SCRIPTS.trustCa, {
    args: [database, nickname, trust, sha256, ...(stage === null ? [] : [stage])],
    payload: { PAYLOAD_CA: pem },
  });
};

/** Restores a node's database byte for byte. */
export const restoreDatabase = async (host: HostSession, stage: string, database: string): Promise<void> => {
  await host.change(SCRIPTS.giveBackDatabase, { args: [stage, database] });
};

interface Input extends TrustPlace {
  readonly caId: string;
}

/** Makes one host trust another CA generation in its live database. Existing trust stays. */
export const trustAuthority = hostStep({
  name: 'trust-authority',
  title: 'Trust the CA',
  undoTitle: 'Remove that trust',
  needsNoWindow: true,
  uses: { authorities: Authorities },

  async do({ host, input }: HostStepWork<Input>, { authorities }): Promise<void> {
    await trustCa(host(), input, await authorities.pemOf(input.caId));
  },

  /** On an arbiter, this step is planned only if the CA was not trusted. */
  async undo({ host, input: { caId, database, stage } }: HostStepWork<Input>, { authorities }): Promise<void> {
    if (stage !== null) return restoreDatabase(host(), stage, database);
    const { nickname, sha256 } = await authorities.pemOf(caId);
    await host().change(SCRIPTS.withdrawCa, { args: [database, nickname, sha256] });
  },
});
