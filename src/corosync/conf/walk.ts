import { knownSection } from './known-keys.ts';
import { joinPath, type CorosyncConf, type Entry, type Item, type Section, type Visit } from './tree.ts';

/** Every entry in file order; a section comes before its contents. */
export const walk = (conf: CorosyncConf): readonly Visit[] => {
  const visits: Visit[] = [];
  let line = 0;
  const visit = (entry: Entry, around: string, knownAround: string | null): void => {
    const path = entry.kind === 'remark' ? around : joinPath(around, entry.kind === 'item' ? entry.key : entry.name);
    const known = entry.kind === 'section' ? knownSection(path, knownAround) : knownAround;
    line += 1;
    visits.push({ entry, path, known, line });
    if (entry.kind !== 'section') return;
    for (const inner of entry.entries) visit(inner, path, known);
    line += 1; // the closing brace
  };
  for (const entry of conf.entries) visit(entry, '', null);
  return visits;
};

const isItem = (visit: Visit): visit is Visit<Item> => visit.entry.kind === 'item';
const isSection = (visit: Visit): visit is Visit<Section> => visit.entry.kind === 'section';

/** All items, in the file's order. */
export const itemsOf = (conf: CorosyncConf): readonly Visit<Item>[] => walk(conf).filter(isItem);
/** All sections, in the file's order. */
export const sectionsOf = (conf: CorosyncConf): readonly Visit<Section>[] => walk(conf).filter(isSection);
