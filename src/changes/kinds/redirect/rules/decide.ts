import { configOf } from '../../../rules/gates/node-config.ts';
import type { NodeFound } from '../../../rules/gates/situation.ts';
import type { QnetdCluster } from '../../../../corosync/tools/qnetd-list.ts';
import type { Redirect } from '../../../../inventory/arbiters/rules/vote-address.ts';
import { error, type Finding } from '../../../../kernel/finding.ts';
import { isWithin, overlaps } from '../../../../kernel/ip-range.ts';
import { plainAddress } from '../../../../votes/rules/addresses.ts';

interface Redirected {
  readonly id: string;
  readonly port: number;
  readonly redirect: Redirect | null;
}

/** An address can lead to only one qnetd. @param all the instances of the arbiter */
export const takenSources = (arbiter: string, id: string, wanted: Redirect, all: readonly Redirected[]): Finding[] =>
  all.flatMap(({ id: otherId, port, redirect }) => {
    if (otherId === id || redirect?.port !== wanted.port) return [];
    const source = wanted.sources.find((one) => redirect.sources.some((other) => overlaps(one, other)));
    return source === undefined ? [] : [error('redirect_source_taken', arbiter, { source, port })];
  });

/** All clusters of the customer get the port, so each of them has to come from a declared address. */
export const missedNodes = (arbiter: string, { sources }: Redirect, connected: readonly QnetdCluster[]): Finding[] =>
  connected.flatMap(({ name: cluster, clients }) => {
    const address = clients.map((client) => plainAddress(client.address)).find((one) => !isWithin(one, sources));
    return address === undefined ? [] : [error('redirect_misses_node', arbiter, { cluster, address })];
  });

/** Whether a node dials this port now or after a reboot. One that cannot be read may. */
export const mayDial = (port: number, { found }: NodeFound): boolean => {
  if (!('facts' in found)) return true;
  const config = configOf(found);
  const { device } = found.facts;
  if (!config?.ok || config.value.view.quorum.device?.net?.port === port) return true;
  return device.kind === 'known' && device.value.net.port === port;
};
