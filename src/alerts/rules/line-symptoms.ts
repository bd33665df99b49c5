import type { Instant } from '../../kernel/time.ts';
import type { EvaluatedLine, Extent } from '../../votes/rules/lines/line.ts';
import { symptomOf, type Symptom } from './symptom.ts';

export interface MeasuredLines {
  readonly clusterName: string;
  readonly extent: Extent;
  readonly lines: readonly EvaluatedLine[];
}

const WHOSE: Readonly<Record<Extent, string>> = {
  node: 'has a node with a bad connection to the arbiter',
  site: 'is at a site with a bad connection to the arbiter',
  arbiter: 'uses an arbiter whose own internet connection is bad',
};

/** A line that is not measured may still be bad. */
export const lineSymptom = ({ clusterName, extent, lines }: MeasuredLines, now: Instant): Symptom => {
  const findings = lines.flatMap((line) => line.findings);
  const isBlind = lines.some(({ roundTripMs }) => roundTripMs === null);
  const summary = `Cluster ${clusterName} ${WHOSE[extent]}.`;
  return symptomOf('bad_line', findings, { isBlind, since: now, details: { line: { extent } } }, summary);
};
