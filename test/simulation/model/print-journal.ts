import type { Boot } from './boot.ts';
import { CONNECT_TIMEOUT_MS } from './device.ts';
import type { Node } from './node.ts';

type Host = Pick<Node, 'boots' | 'clockAheadMs'>;

const MOST_BOOTS = 10;
const FIRST_LINE_MS = 500;
/** Failures that are further apart belong to different series. */
const SERIES_GAP_MS = 15_000;
const TIMEOUT_GAP_MS = 10_000;

const inSeconds = (ms: number): string => (ms / 1_000).toFixed(3);

/** Each series of failures is one line, with the time of the last and the length of all. */
const seriesOf = (failures: Boot['failures']): Boot['entries'] => {
  const series: { from: number; to: number; gapMs: number }[] = [];
  for (const { at, failure } of failures) {
    const last = series.at(-1);
    const from = failure === 'timeout' ? at - CONNECT_TIMEOUT_MS : at;
    const gapMs = failure === 'timeout' ? TIMEOUT_GAP_MS : SERIES_GAP_MS;
    if (last && from - last.to <= last.gapMs) Object.assign(last, { to: at, gapMs });
    else series.push({ from, to: at, gapMs });
  }
  return series.map(({ from, to }) => ({ at: to, words: `unconnected ${to - from}` }));
};

const bootLines = ({ clockAheadMs }: Host, boot: Boot, sinceMs: number): string[] => {
  const { id, start, entries, failures } = boot;
  const end = boot.end ?? boot.now();
  const ends = [start + FIRST_LINE_MS, end].flatMap((at) => [at - start, at + clockAheadMs]);
  const isNew = ({ at }: { readonly at: number }): boolean => at - start > sinceMs;
  const news = [...seriesOf(failures.filter(isNew)), ...entries.filter(isNew).toReversed()];
  return [
    `boot ${id} ${ends.map(inSeconds).join(' ')}`,
    ...(boot.wasShutDown ? ['shutdown'] : []),
    ...news.toSorted((a, b) => b.at - a.at).map(({ at, words }) => `${inSeconds(at - start)} ${words}`),
    'complete',
  ];
};

/** `look-journal.sh`: the boots from that one on, each backwards. */
export const printJournal = (node: Host, bootId: string, sinceSeconds: number): string =>
  node.boots
    .slice(node.boots.findIndex(({ id }) => id === bootId))
    .slice(-MOST_BOOTS)
    .flatMap((boot) => bootLines(node, boot, boot.id === bootId ? sinceSeconds * 1_000 : 0))
    .map((line) => `${line}\n`)
    .join('');
