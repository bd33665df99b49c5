import { hostStep } from '../../engine/step.ts';
import type { UnstagedStep } from '../../rules/jobs/plan.ts';
import { oldHostUnconfirmed } from './rules/departure.ts';
import { probeClients } from '../qnetd/connected-clients.ts';
import { restartFindings } from '../qnetd/rules/restart.ts';
import { placeOf } from '../../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import type { QnetdInstance } from '../../../inventory/arbiters/arbiter.entity.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import type { HostSession } from '../../../inventory/hosts/host-session.ts';
import type { HostRef } from '../../../inventory/hosts/reach-hosts.ts';
import { fail, succeed, type Result } from '../../../kernel/finding.ts';
import type { Clock } from '../../../kernel/time.ts';
import { runScript } from '../run-script.ts';

interface Input {
  /** The argument of `stop-arbiter.sh`: the instance, and the digest of its clients. */
  readonly instance: string;
}

interface OldQnetd {
  readonly host: HostRef;
  readonly instance: QnetdInstance;
  readonly served: readonly ClusterWithNodes[];
}

/** The step, if every connected cluster keeps quorum without that qnetd (invariant 5). */
export const planStop = async (
  { host: { id, address }, instance, served }: OldQnetd,
  sessionOf: (hostId: string, subject: string) => HostSession,
  clock: Clock,
): Promise<Result<UnstagedStep>> => {
  const probe = await probeClients({ id, name: address, instance }, served, sessionOf, clock);
  if (probe.kind !== 'known' && probe.kind !== 'down') return fail(oldHostUnconfirmed(address, probe.finding.code));
  const obstacles = probe.kind === 'known' ? restartFindings(probe.value.connected) : [];
  if (obstacles.length > 0) return fail(...obstacles);
  const digest = probe.kind === 'known' ? probe.value.digest : '';
  return succeed(stopOldHost(address, id, { instance: `${placeOf(instance).key}=${digest}` }));
};

/** Stops qnetd, also after a boot, on a host whose address another one has taken. Its devices then connect to the new host. */
const stopOldHost = hostStep({
  name: 'stop-old-host',
  title: 'Stop qnetd on the old host for good',

  do: runScript<Input>(SCRIPTS.stopArbiter, ({ input }) => [input.instance]),

  /** Nodes may have reached the new host by then, so it must not vote again. */
  undo: null,
});
