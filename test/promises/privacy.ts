import type { SafetyPromise } from './promise.ts';

const SECRETS = ['features/cli/secrets.spec.ts', 'no command prints a stored secret (invariant 51)'] as const;

export const PRIVACY: readonly SafetyPromise[] = [
  {
    never:
      '**Show a customer your notes and reasons, or print a stored secret**. A customer reads only what its own tokens wrote. A command shows a secret only when it creates it.',
    invariants: [51],
    proofs: [
      ['features/access/privacy/markers.spec.ts', 'a customer never gets the provider’s words (invariant 51)'],
      ['features/access/privacy/own-words.spec.ts', 'the words of a customer’s own tokens (invariant 51)'],
      SECRETS,
      ['e2e/safeguards.spec.ts', 'shows a customer a job that a change freeze has stopped, but not why'],
    ],
    more: [
      ['features/dashboard-sessions.spec.ts', 'finds nothing of the previous one'],
      ['features/reports/fleet/metrics-access.spec.ts', 'returns only the process metrics'],
    ],
    mutations: [
      {
        what: 'shows a customer the provider’s note if it has none of its own',
        file: 'src/alerts/rules/notes.ts',
        from: '{ note: customerNote, customerNote: null }',
        to: '{ note: customerNote ?? note, customerNote: null }',
      },
      {
        what: 'shows everybody the reason for a change freeze',
        file: 'src/changes/freeze/freeze.schema.ts',
        from: "reason: scope.kind === 'all' ? reason : null,",
        to: 'reason,',
      },
      {
        what: 'exports the events that quote the provider',
        file: 'src/audit/export-audit.ts',
        from: 'stopsOf(events, checkpoints)',
        to: 'stopsOf(page.events, checkpoints)',
      },
      {
        what: 'lists a receiver with its whole URL',
        file: 'src/delivery/webhooks.schema.ts',
        from: 'url: shownUrl(url),',
        to: 'url,',
        first: SECRETS,
      },
    ],
  },
];
