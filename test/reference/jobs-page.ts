import { STEPS } from '../../src/changes/catalogue.ts';
import { code, page, propertyTable, table, type Schema } from './markdown.ts';

const sectionOf = ({ properties = {}, description }: Schema): (string | undefined)[] => [
  `### ${properties['kind']?.enum?.[0]}`,
  description,
  propertyTable('option', properties['options'] ?? {}),
];

const stepTable = (): string =>
  table(
    ['step', 'what it does', 'its undo'],
    STEPS.map(({ name, title, undoTitle = '' }) => [code(name), title, undoTitle]),
  );

/** @param schemas those of the API document */
export const jobsPage = (schemas: Readonly<Record<string, Schema>>): string => {
  const kinds = Object.values(schemas).filter(
    ({ properties }) => properties?.['kind']?.enum?.length === 1 && properties['options'],
  );
  return page('Jobs', 'src/changes', [
    'The kinds of [job](../explanation/safety.md#a-job), and their steps. `--plan` shows the steps that a job needs, in their order. `--option NAME=VALUE` passes an option for which a command has no flag.',
    '## Kinds',
    ...kinds.flatMap(sectionOf),
    '## Steps',
    stepTable(),
  ]);
};
