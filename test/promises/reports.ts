import type { SafetyPromise } from './promise.ts';

const ACCESS = ['features/reports/complete.spec.ts', 'has everything that gave access in the period'] as const;
const REFUSALS = ['features/access/refusals.spec.ts', 'a refused request (invariant 54)'] as const;

export const REPORTS: readonly SafetyPromise[] = [
  {
    never:
      '**Sign a report that silently leaves something out**. It has all that its title says, also what is idle or deleted, or its notes say what is missing. Refusals that would flood the log are counted.',
    invariants: [54],
    proofs: [
      REFUSALS,
      ['features/reports/complete.spec.ts', 'lists each table that gives access, or says why not'],
      ACCESS,
      ['features/reports/complete.spec.ts', 'has the certificates of the qnetds that it relies on'],
      ['e2e/tour.spec.ts', 'reports all access and certificates, and no outage for the off-boarding (invariant 54)'],
    ],
    mutations: [
      {
        what: 'leaves the provider’s idle tokens out of a customer’s report',
        file: 'src/reports/kinds/access.ts',
        from: '[...acting, ...ofProvider, ...revoked.keys()]',
        to: '[...acting, ...revoked.keys()]',
        first: ACCESS,
      },
      {
        what: 'forgets the refusals that are over the limit',
        file: 'src/access/rules/refusal-budget.ts',
        from: 'this.unrecorded += 1;',
        to: '',
        first: REFUSALS,
      },
    ],
  },
];
