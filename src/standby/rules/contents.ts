import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import type { Redirect } from '../../inventory/arbiters/rules/vote-address.ts';

interface Qnetd {
  readonly customerId: string | null;
  readonly port: number;
  readonly firewalled: boolean;
  readonly redirect: Redirect | null;
}

/** The list that take-over-votes.sh reads. */
export const qnetdsText = (qnetds: readonly Qnetd[]): string =>
  qnetds
    .toSorted((one, other) => one.port - other.port)
    .map((qnetd) => {
      const { port, firewalled, redirect } = qnetd;
      const redirected = redirect ? [redirect.port, ...redirect.sources] : [];
      return [placeOf(qnetd).key, port, firewalled ? 'yes' : 'no', ...redirected].join(' ');
    })
    .join('\n');
