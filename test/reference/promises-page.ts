import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import type { Proof, SafetyPromise } from '../promises/promise.ts';
import { page } from './markdown.ts';

const linksTo = (proofs: readonly Proof[]): string =>
  proofs.map(([file, words]) => `[${words}](../../test/${file})`).join(', ');

const itemOf = ({ never, invariants, proofs, more }: SafetyPromise): string =>
  [
    `- ${never}${invariants ? ` (${invariants.join(', ')})` : ''}`,
    `  - Proof: ${linksTo(proofs)}`,
    ...(more ? [`  - More: ${linksTo(more)}`] : []),
  ].join('\n');

export const promisesPage = (): string =>
  page('What Umpire never does', 'test/promises', [
    '`npm test` runs every "Proof", and `npm run test:all` also runs "More". The numbers in brackets are the invariants that tests name. The [chaos run](../../test/chaos/README.md) and the [fault matrix](../../test/faults/README.md) add failures in the middle of jobs.',
    ...Object.entries(PROMISES_BY_SUBJECT).flatMap(([subject, promises]) => [
      `## ${subject}`,
      promises.map(itemOf).join('\n'),
    ]),
  ]);
