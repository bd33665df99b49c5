import { error, type Finding } from '../../../../kernel/finding.ts';
import type { NeededQnetd } from '../../../../kernel/findings/qnetd-obstacles.ts';
import { quoted } from '../../../../kernel/shell-word.ts';

/** A cluster that may still ask a qnetd for its vote. */
export interface NamedNeed {
  readonly cluster: { readonly id: string; readonly name: string };
  readonly dependency: { readonly instanceId: string };
}

/** How commands name a qnetd. */
export const qnetdArguments = (arbiter: string, customerId: string | null): string =>
  `${quoted(arbiter)}${customerId === null ? '' : ` --customer ${customerId}`}`;

/** The needs for instances other than these, which belong to one arbiter. Setting up its instances on that host could replace or stop them. */
export const needsOfOthers = <Need extends NamedNeed>(
  needs: readonly Need[],
  instances: readonly { readonly id: string }[],
): Need[] => needs.filter(({ dependency }) => !instances.some(({ id }) => id === dependency.instanceId));

export const needsOf = <Need extends NamedNeed>(needs: readonly Need[], instanceId: string): Need[] =>
  needs.filter(({ dependency }) => dependency.instanceId === instanceId);

export const stillNeeded = (
  code: 'instance_in_use' | 'standby_in_use',
  subject: string,
  qnetd: NeededQnetd,
  needs: readonly NamedNeed[],
): Finding[] => {
  const clusters = [...new Map(needs.map(({ cluster }) => [cluster.id, cluster])).values()];
  if (clusters.length === 0) return [];
  const detail = { qnetd, clusters: clusters.map(({ name }) => name) };
  return [error(code, subject, { reason: 'needed', clusterIds: clusters.map(({ id }) => id), detail })];
};

export const standbyInUse = (standby: string, needs: readonly NamedNeed[]): Finding[] =>
  stillNeeded('standby_in_use', standby, 'standby', needs);
