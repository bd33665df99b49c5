import type { StandbyCopy } from '../../../client/umpire.ts';
import { findingsText } from './terminal.ts';
import { age } from './text.ts';

const NONE =
  'No standby has a copy of Umpire, so every vote depends on this server. Add one: umpire add standby root@HOST';

const sentenceOf = ({ state, name, backupAt, qnetds }: StandbyCopy): string => {
  if (state === 'none') return NONE;
  const copy = backupAt === null ? 'It has no copy of Umpire yet' : `Its copy of Umpire is ${age(backupAt)} old`;
  if (state === 'copying')
    return `The standby ${name} is being set up. ${copy}, and ${qnetds.ready} of ${qnetds.total} qnetds are tested.`;
  return `The standby ${name} is ${state === 'ready' ? 'ready' : 'not ready'}. ${copy}.`;
};

export const standbyCopyLines = (copy: StandbyCopy | null): string[] =>
  copy ? [sentenceOf(copy), ...(copy.finding ? [findingsText([copy.finding])] : [])] : [];
