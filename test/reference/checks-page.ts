import { CONFORMANCE } from '../../src/kernel/findings/conformance.ts';
import type { Declarations } from '../../src/kernel/findings/declaration.ts';
import { code, page, table } from './markdown.ts';

export const checksPage = (): string =>
  page('Checks of hosts', 'src/kernel/findings/conformance.ts', [
    'Umpire [checks](../how-to/monitoring.md#check-how-hosts-are-set-up) each arbiter and node against these rules. [What to do about a failure](findings.md#conformance).',
    table(
      ['check', 'is met if'],
      Object.entries(CONFORMANCE as Declarations).flatMap(([name, { title }]) => (title ? [[code(name), title]] : [])),
    ),
  ]);
