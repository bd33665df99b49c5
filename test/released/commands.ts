import type { Umpire } from '../../client/umpire.ts';

/** A list that a release does not have yet exits with 2, and is left out. */
const LISTS =
  `alerts, approvals, arbiters, audit, campaign list, certificates, clusters, colleagues, customers, guests, history,
  invitations, jobs, jump-hosts, keys, maintenance list, notify list, schedules, status, tunnels, window`.split(/,\s+/);

/** Ids, because they are one word and never ambiguous. */
export const commandsFor = async (umpire: Umpire): Promise<{ checks: string[]; others: string[] }> => {
  const idsIn = ({ items }: { items: readonly { id: string }[] }): string[] => items.map(({ id }) => id);
  const clusters = idsIn(await umpire.clusters.list());
  const arbiters = idsIn(await umpire.arbiters.list());
  return {
    checks: [
      'check',
      ...idsIn(await umpire.customers.list()).map((id) => `check --customer ${id}`),
      ...arbiters.map((id) => `check --arbiter ${id}`),
    ],
    others: [
      ...LISTS.map((list) => `${list} --csv`),
      ...clusters.flatMap((id) => [`check ${id}`, `vote ${id} --csv`, `conformance ${id} --csv`]),
      // On Proxmox VE, it first asks the nodes for their guests.
      ...idsIn(await umpire.clusters.list({ kind: 'corosync' })).map((id) => `what-if ${id} --down 1 --csv`),
      ...arbiters.flatMap((id) => [`restart-safe ${id} --csv`, `proofs ${id} --csv`]),
      'check nothing',
      'vote nothing',
      `offboard ${clusters[0]} --wrong`,
    ],
  };
};
