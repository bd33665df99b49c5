import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { STOCK_INSTANCE, type InstancePlace } from '../../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';

export interface RunInput {
  /** The previous state of the unit, for the undo. */
  readonly wasEnabled: boolean;
  readonly wasActive: boolean;
  /** Whether it already ran with the settings of this service. */
  readonly wasOurs: boolean;
  /** Whether an earlier job has set it up on this host, even if it did not run. */
  readonly wasSetUp: boolean;
  /** Whether to stop Debian's service, which nobody should use if all customers have instances of their own. */
  readonly quietStock: boolean;
  /** What the nodes have as `host:`. */
  readonly address: string;
}

const yes = (value: boolean): string => (value ? 'yes' : 'no');

/** Runs a customer's own instance, now and at boot. */
export const startInstance = async (
  host: HostSession,
  { key }: InstancePlace,
  { quietStock, address }: Pick<RunInput, 'quietStock' | 'address'>,
  keepsStopped = false,
): Promise<void> => {
  const args = [key, yes(quietStock), address, ...(keepsStopped ? ['keep-stopped'] : [])];
  await host.change(SCRIPTS.startInstance, { args });
};

/** Makes qnetd require TLS and run unprivileged, now and at boot. */
export const startQnetd = hostStep({
  name: 'start-qnetd',
  title: 'Start qnetd',
  undoTitle: 'Stop it, if it was not running before',

  async do({ host, qnetd, input }: HostStepWork<RunInput>): Promise<void> {
    if (qnetd.key === STOCK_INSTANCE.key) await host().change(SCRIPTS.startQnetd, { args: [input.address] });
    else await startInstance(host(), qnetd, input);
  },

  /** Never stops a qnetd that ran before the job, because clusters may depend on it even if none is connected now. */
  async undo({ host, qnetd, input }: HostStepWork<RunInput>): Promise<void> {
    const isStock = qnetd.key === STOCK_INSTANCE.key;
    if (input.wasActive && (input.wasOurs || !isStock)) return;
    // Debian enables its own unit, but only a job enables that of a customer.
    const keep = input.wasSetUp || (input.wasEnabled && !isStock) ? ['keep-setup'] : [];
    if (isStock)
      await host().change(SCRIPTS.stopQnetd, { args: [yes(input.wasEnabled), yes(input.wasActive), ...keep] });
    else await host().change(SCRIPTS.stopInstance, { args: [qnetd.key, ...keep] });
  },
});
