import { z } from 'zod';
import { KINDS, STEPS } from '../../src/changes/catalogue.ts';
import type { JobKind } from '../../src/changes/engine/job-kind.ts';
import { code, page, propertyTable, table, type Schema } from './markdown.ts';

const sectionOf = ({ name, description, options }: JobKind): string[] => [
  `### ${name}`,
  description,
  propertyTable('option', z.toJSONSchema(options, { io: 'input', unrepresentable: 'any' }) as Schema),
];

const stepTable = (): string =>
  table(
    ['step', 'what it does', 'its undo'],
    STEPS.map(({ name, title, undoTitle = '' }) => [code(name), title, undoTitle]),
  );

export const jobsPage = (): string =>
  page('Jobs', 'src/changes', [
    'The kinds of [job](../explanation/safety.md#a-job), and their steps. `--plan` shows the steps that a job needs, in their order. `--option NAME=VALUE` passes an option for which a command has no flag.',
    '## Kinds',
    // A constructor only stores its services, so none is needed here.
    ...Object.values(KINDS).flatMap((Kind) => sectionOf(new Kind())),
    '## Steps',
    stepTable(),
  ]);
