import type { Mismatch } from '../../quiet/compare.ts';
import { siteText } from '../../quiet/score-table.ts';
import { disagrees, isTrueRecord, type SiteScore } from '../../quiet/score.ts';
import { MINOR_MS, type Observed, type Violation } from './observed.ts';
import { withoutUnlogged } from './record.ts';
import { msWithin, type Span } from './spans.ts';

const msOutside = (span: Span, others: readonly Span[]): number => span.to - span.from - msWithin(others, span);

/** A false cause is not, and nor is a stop or an absence that is missing or invented, however short. */
const isOffBySeconds = ({ why, truth, recorded }: Mismatch, all: readonly Mismatch[]): boolean => {
  const event = truth ?? recorded;
  if (event === undefined || (why !== undefined && why !== 'it is there twice')) return false;
  const alike = (side: 'truth' | 'recorded'): Span[] => [
    ...new Set(all.flatMap(({ [side]: one }) => (one?.kind === event.kind && one.node === event.node ? one : []))),
  ];
  const isNear = (span: Span | undefined, others: readonly Span[]): boolean =>
    span === undefined ||
    (msOutside(span, others) < MINOR_MS &&
      (msWithin(others, span) > 0 || !['no_quorum', 'node_down'].includes(event.kind)));
  return isNear(truth, alike('recorded')) && isNear(recorded, alike('truth'));
};

const isMinor = (score: SiteScore): boolean =>
  !disagrees(score) &&
  score.accounts.length > 0 &&
  score.accounts.every(({ mismatches }) => mismatches.every((one) => isOffBySeconds(one, mismatches)));

export const wrongRecords = (scores: readonly SiteScore[], observed: Observed): Violation[] =>
  scores
    .map((score) => withoutUnlogged(score, observed))
    .filter((score) => !isTrueRecord([score]))
    .map((score) => ({
      rule: 'RECORD',
      sites: observed.sites.flatMap(({ site }) => (site.cluster === score.customer ? site.name : [])),
      text: siteText(score),
      isMinor: isMinor(score),
    }));
