import { PROMISES_BY_SUBJECT } from '../promises/all.ts';
import type { Proof, SafetyPromise } from '../promises/promise.ts';
import { page } from './markdown.ts';

const linksTo = (proofs: readonly Proof[]): string =>
  proofs.map(([file, words]) => `[${words}](../../test/${file})`).join(', ');

const itemOf = ({ never, invariants, proofs, more, mutations }: SafetyPromise): string =>
  [
    `- ${never}${invariants ? ` (${invariants.join(', ')})` : ''}`,
    `  - Proof: ${linksTo(proofs)}`,
    ...(more ? [`  - More: ${linksTo(more)}`] : []),
    `  - The proof fails if Umpire ${mutations.map(({ what, file }) => `[${what}](../../${file})`).join(', or ')}`,
  ].join('\n');

export const promisesPage = (): string =>
  page('What Umpire never does', 'test/promises', [
    'CI runs every "Proof", with `npm test` and `npm run test:ci`. `npm run test:all` also runs "More", but of a long [sweep](../../test/lab/README.md#sweeps) only a slice. `npm run mutations` puts each of the listed mistakes into a copy of the source, and shows that the proof fails. The numbers in brackets are the invariants that tests name. The [chaos run](../../test/chaos/README.md) and the [fault matrix](../../test/faults/README.md) add failures in the middle of jobs.',
    ...Object.entries(PROMISES_BY_SUBJECT).flatMap(([subject, promises]) => [
      `## ${subject}`,
      promises.map(itemOf).join('\n'),
    ]),
  ]);
