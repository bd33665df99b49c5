import { mostClients } from './capacity.ts';
import { NO_FINDINGS, type Gate } from './gate.ts';
import { seenArbiter, type ArbiterFound, type ClusterSituation } from './situation.ts';
import { STOCK_INSTANCE } from '../../../corosync/qnetd/instance-place.ts';
import { listContradictsStatus } from '../../../corosync/tools/qnetd-list.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { sameClusterName, type ClusterName } from '../../../kernel/names.ts';
import { arbiterUnreadable } from '../../../votes/rules/view-rules.ts';

/** Conditions for the instance that will serve a cluster, whether the cluster is new or comes from another instance. */
export const INSTANCE_RULES: readonly Gate<[situation: Pick<ClusterSituation, 'cluster' | 'arbiter'>]>[] = [
  {
    because: 'the device would find no qnetd, or one that votes for anyone',
    check: ({ arbiter }) => {
      const facts = seenArbiter(arbiter);
      if (facts === null) return NO_FINDINGS;
      const { name, prepared } = arbiter;
      if (!prepared) {
        const reason = arbiter.place.key === STOCK_INSTANCE.key ? 'no-qnetd' : 'no-own-qnetd';
        return [error('arbiter_not_prepared', name, { reason })];
      }
      if (facts.status.kind !== 'known') return [{ ...facts.status.finding, subject: name }];
      if (facts.status.value.tls === 'required') return NO_FINDINGS;
      return [error('arbiter_tls_not_required', name)];
    },
  },
  {
    because: 'a full qnetd cannot take back clients that lose their connection',
    check: ({ arbiter }) => {
      const facts = seenArbiter(arbiter);
      if (facts?.status.kind !== 'known') return NO_FINDINGS;
      const { connectedClients } = facts.status.value;
      const most = mostClients(facts.openFiles);
      if (connectedClients <= most) return NO_FINDINGS;
      return [error('arbiter_full', arbiter.name, { connectedClients, most })];
    },
  },
  {
    because: 'qnetd merges clusters with the same name, and certificates ignore letter case',
    check: ({ cluster, arbiter }) => {
      const facts = seenArbiter(arbiter);
      // The rule above has already reported a qnetd whose status cannot be read.
      if (facts?.status.kind !== 'known') return NO_FINDINGS;
      const { status, clusters } = facts;
      if (clusters.kind !== 'known') return [unreadableList(arbiter, clusters.finding)];
      const contradiction = listContradictsStatus(clusters.value, status.value, arbiter.name);
      const taken = clusters.value.find((other) => other.name.toLowerCase() === cluster.name.toLowerCase());
      if (!taken) return contradiction ? [contradiction] : NO_FINDINGS;
      return [error('name_taken', cluster.name, { reason: 'connected', name: taken.name })];
    },
  },
];

/** The unreadable line in a shared qnetd's list may be about another customer, so it is not quoted. */
const unreadableList = ({ name, place }: ArbiterFound, finding: Finding): Finding =>
  place.key === STOCK_INSTANCE.key
    ? { ...arbiterUnreadable(finding), severity: 'error', subject: name }
    : { ...finding, subject: name };

/** The other cluster may belong to another customer, so the message must not say more about it. */
export const nameFindings = (name: string, namesThere: readonly string[]): readonly Finding[] => {
  if (!namesThere.some((other) => sameClusterName(other as ClusterName, name as ClusterName))) return NO_FINDINGS;
  return [error('name_taken', name, { reason: 'at-target' })];
};

export const noInstance = (
  arbiter: { readonly id: string; readonly name: string },
  { id: clusterId, customerId }: { readonly id: string; readonly customerId: string },
  isShared: boolean,
): Finding => error('instance_not_there', arbiter.name, { isShared, clusterId, arbiterId: arbiter.id, customerId });
