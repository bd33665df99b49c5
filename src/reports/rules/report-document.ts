import type { Body, Column, ReportDocument, ReportFrame, Table } from './document.ts';
import { mappingsOf, SOURCES } from './framework-map.ts';
import type { Words } from './words/words.ts';
import { frameworkText } from './words/frameworks.ts';

/** Limits the memory that a report takes. */
export const MAX_ROWS = 100_000;

export const reportDocument = (frame: ReportFrame, body: Body, words: Words): ReportDocument => {
  const { title, about } = words.kinds[frame.kind];
  const mappings = mappingsOf(frame.kind, frame.frameworks).length === 0 ? [] : [mappingTable(frame, words)];
  return { ...frame, ...body, title, about, tables: [...body.tables, ...mappings] };
};

const mappingTable = ({ kind, frameworks, language }: ReportFrame, { frameworks: says }: Words): Table => {
  const text = (key: 'framework' | 'control' | 'name' | 'how' | 'source', width: number): Column => ({
    key,
    kind: 'text',
    title: says[key],
    width,
  });
  return {
    key: 'frameworks',
    title: says.title,
    about: says.about,
    empty: '',
    columns: [text('framework', 14), text('control', 9), text('name', 26), text('how', 34), text('source', 20)],
    rows: mappingsOf(kind, frameworks).map(({ framework, control, name, how }) => [
      SOURCES[framework].name,
      control,
      ...[name, how].map((text) => frameworkText(text, language)),
      SOURCES[framework].source,
    ]),
  };
};
