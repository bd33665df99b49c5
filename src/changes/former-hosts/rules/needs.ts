import { error, type Finding } from '../../../kernel/finding.ts';
import type { FindingCode } from '../../../kernel/findings/catalogue.ts';
import { quoted } from '../../../kernel/shell-word.ts';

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

const MAX_NAMED = 5;

/** @param qnetd what is needed, as the object of a sentence */
export const stillNeeded = (
  code: FindingCode,
  subject: string,
  qnetd: string,
  needs: readonly NamedNeed[],
): Finding[] => {
  const clusters = [...new Map(needs.map(({ cluster }) => [cluster.id, cluster])).values()];
  if (clusters.length === 0) return [];
  const names = clusters.slice(0, MAX_NAMED).map(({ name }) => name);
  const more = clusters.length > MAX_NAMED ? ` and ${clusters.length - MAX_NAMED} more` : '';
  const commands = names.map((name) => `"umpire reconcile ${quoted(name)}"`).join(', ');
  const message = `These clusters still depend on ${qnetd}: ${names.join(', ')}${more}. Keep it running. Reconcile each when all its nodes are online: ${commands}.`;
  return [error(code, subject, message, { clusterIds: clusters.map(({ id }) => id) })];
};

export const standbyInUse = (standby: string, needs: readonly NamedNeed[]): Finding[] =>
  stillNeeded('standby_in_use', standby, `qnetd on the standby "${standby}"`, needs);
