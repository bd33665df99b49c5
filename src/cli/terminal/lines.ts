import type { Vote } from '../../../client/umpire.ts';
import { findingsText } from './terminal.ts';
import { counted } from './text.ts';

const figuresOf = ({ roundTripMs, retransmittedPercent, reconnections }: Vote['lines'][number]): string[] =>
  [
    roundTripMs === null ? [] : `${roundTripMs} ms round trip`,
    retransmittedPercent === null ? [] : `${retransmittedPercent} % retransmitted`,
    reconnections === null ? [] : counted(reconnections, 'reconnection'),
  ].flat();

export const linesText = (lines: Vote['lines']): string => {
  const measured = lines.filter((line) => figuresOf(line).length > 0);
  return [
    ...measured.map((line) => `Connection of ${line.name}, last hour: ${figuresOf(line).join(', ')}`),
    findingsText(lines.flatMap(({ findings }) => findings)),
  ]
    .filter(Boolean)
    .join('\n');
};
