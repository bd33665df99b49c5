import type { ClusterPlan, GuestPlan } from '../../fleet/proxmox-cluster.ts';

/* The fleet in the pictures and in the simulated demo. Its customers are made up. */

const vm = (name: string, node: 1 | 2, storage = 'nas'): GuestPlan => ({
  config: `name: ${name}\ncores: 2\nmemory: 4096\nscsi0: ${storage}:${name}-disk-0`,
  node,
});

const OFFICE = [vm('dc', 1), vm('files', 1), vm('accounts', 2)];

export const CLUSTERS = {
  bakery: {
    customer: 'Hansen Bakery',
    name: 'bakery',
    nodes: 'pve',
    subnet: '10.12.0',
    guests: [vm('erp', 1), vm('mail', 1), vm('files', 2), vm('tills', 2, 'local-lvm')],
  },
  dental: {
    customer: 'Riverside Dental',
    name: 'practice',
    nodes: 'pve',
    subnet: '10.14.0',
    guests: [vm('patients', 1), vm('x-ray', 2), vm('phones', 2)],
  },
  law: { customer: 'Marlow Legal', name: 'office', nodes: 'host', subnet: '10.15.0', guests: OFFICE },
  depot: { customer: 'Northgate Freight', name: 'depot', nodes: 'depot', subnet: '10.17.1', guests: OFFICE },
  harbour: { customer: 'Northgate Freight', name: 'harbour', nodes: 'harbour', subnet: '10.17.2', guests: OFFICE },
  school: { customer: 'Elm Park School', name: 'campus', nodes: 'pve', subnet: '10.21.0', guests: OFFICE },
  vet: {
    customer: 'Oakfield Vets',
    name: 'surgery',
    nodes: 'pve',
    subnet: '10.23.0',
    guests: [vm('records', 1), vm('phones', 2)],
  },
} as const satisfies Record<string, ClusterPlan>;
