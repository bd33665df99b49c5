import { Said } from '../../parts/findings.tsx';
import { Section } from '../../parts/section.tsx';
import { PlannedTally } from '../../parts/tally.tsx';
import type { Cluster, Node, Plan, PlannedStep, Step } from '../../service/umpire.ts';
import { duration } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import { survives } from '../../words/vote-words.ts';

type AnyStep = PlannedStep & Partial<Step>;

/** With more hosts than this, a step lists them in one cell. */
const MOST_COLUMNS = 5;

const WORDS: Readonly<Record<Step['state'], string>> = {
  pending: t('planned'),
  running: t('running'),
  done: t('done'),
  failed: t('failed'),
  undoing: t('being undone'),
  undone: t('undone'),
  'undo-failed': t('undo failed'),
};

/** A step that runs on several hosts is one row. */
export const rowsOf = <One extends PlannedStep>(steps: readonly One[]): One[][] => [
  ...Map.groupBy(steps, ({ name }) => name).values(),
];

export const isUnderWay = ({ state }: AnyStep): boolean => state === 'running' || state === 'undoing';

/** A step keeps the finding of its failure after it has been undone. */
export const hasFailed = ({ state, finding }: AnyStep): boolean =>
  state === 'failed' || (state === 'undone' && finding?.severity === 'error');

const Mark = ({ step, on }: { step: AnyStep; on?: string }) => {
  const { startedAt, endedAt } = step;
  const state = hasFailed(step) ? 'failed' : (step.state ?? 'pending');
  return (
    <span class={`step ${state}`} title={WORDS[state]}>
      {on}{' '}
      <span>
        {state === 'done' && startedAt && endedAt
          ? duration(Date.parse(endedAt) - Date.parse(startedAt), 1)
          : state === 'pending'
            ? ''
            : WORDS[state]}
      </span>
    </span>
  );
};

/** What is done, where, and how it is taken back: a row for each step, a column for each node. */
export const Steps = ({ steps, nodes = [] }: { steps: readonly AnyStep[]; nodes?: Cluster['nodes'] }) => {
  const hosts = nodes.length > MOST_COLUMNS ? [] : nodes;
  const isOn = (node: Node, { subject }: AnyStep): boolean => subject === node.address || subject === node.name;
  const cellsOf = (row: readonly AnyStep[]) =>
    row.every((step) => hosts.some((node) => isOn(node, step))) ? (
      hosts.map((node) => <td>{row.flatMap((step) => (isOn(node, step) ? [<Mark step={step} />] : []))}</td>)
    ) : (
      <td colSpan={Math.max(1, hosts.length)}>
        {row.map((step) => (
          <Mark step={step} on={step.subjectName ?? step.subject} />
        ))}
      </td>
    );
  if (steps.length === 0) return null;
  return (
    <div class="sheet table steps" tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th>{t('Step')}</th>
            {hosts.length > 0 ? hosts.map(({ name, address }) => <th>{name ?? address}</th>) : <th>{t('Where')}</th>}
            <th class="wide">{t('Undone by')}</th>
          </tr>
        </thead>
        <tbody>
          {rowsOf(steps).map((row) => {
            const [{ title, undo, lasting }] = row as [AnyStep];
            const wayBack = lasting ? t('cannot be undone') : undo ? <Said text={undo} /> : t('nothing to undo');
            return (
              <tr
                class={row.some(hasFailed) ? 'call serious' : ''}
                aria-current={row.some(isUnderWay) ? 'step' : undefined}
              >
                <td>
                  <Said text={title} /> <small class="narrow">↩ {wayBack}</small>
                </td>
                {cellsOf(row)}
                <td class="wide soft">{wayBack}</td>
              </tr>
            );
          })}
        </tbody>
      </table>
    </div>
  );
};

const DiffLine = ({ line }: { line: string }) =>
  line.startsWith('+') ? <ins>{line}</ins> : line.startsWith('-') ? <del>{line}</del> : <span>{line}</span>;

/** The votes before and after, and the change of each file. */
export const Effects = ({
  of: { quorum, changes = [] },
  order,
}: {
  of: Pick<Plan, 'quorum'> & Partial<Pick<Plan, 'changes'>>;
  order?: 'first';
}) => {
  if (!quorum && changes.length === 0) return null;
  const moments = quorum
    ? ([
        [t('before'), quorum.now],
        [t('after'), quorum.after],
      ] as const)
    : [];
  return (
    <Section title={t('What changes')} class={order}>
      <div class="why">
        {moments.map(([when, figures]) => (
          <>
            <span class="soft">{when}</span>
            <PlannedTally of={figures} />
            <span>{survives(figures.nodeLossesSurvived)}</span>
          </>
        ))}
      </div>
      {changes.map(({ path, diff }) => (
        <div class="diff mono" role="figure" aria-label={path} tabIndex={0}>
          <span class="soft">{path}</span>
          {diff
            .slice(Math.max(0, diff.indexOf('@@')))
            .trimEnd()
            .split('\n')
            .map((line) => (
              <DiffLine line={line.startsWith('@@') ? '…' : line} />
            ))}
        </div>
      ))}
    </Section>
  );
};
