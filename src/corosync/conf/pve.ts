import { error, type Finding } from '../../kernel/finding.ts';
import { itemsOf, sectionsOf, type CorosyncConf, type Item, type Section, type Visit } from './tree.ts';

/** PVE allows several of these sections, but only one of any other. */
const LISTS = ['node', 'interface'];

/**
 * Finds lines that Proxmox VE's own parser would read differently than corosync, or not at all. It splits the file at white space, accepts
 * exactly one word as a value, cuts at any `#`, and expects one word and a separate `{` for a section (PVE/Corosync.pm:parse_conf). Such a file
 * works until pvecm or the web interface rewrites it.
 *
 * @returns an error finding for each such line
 */
export const pveObstacles = (conf: CorosyncConf): readonly Finding[] => [
  ...itemsOf(conf).filter(isMisreadItem).map(valueNotOneWord),
  ...sectionsOf(conf).filter(isMisreadOpening).map(braceNotApart),
  ...sectionsOf(conf).filter(isRepeated).map(sectionRepeated),
];

const isMisreadItem = ({ entry: { raw, key, value } }: Visit<Item>): boolean => {
  const words = raw.trim().split(/\s+/);
  return words.length !== 2 || words[0] !== `${key}:` || words[1] !== value || raw.includes('#');
};

const isMisreadOpening = ({ entry: { opening, name } }: Visit<Section>): boolean => {
  const [word, brace, ...rest] = opening.trim().split(/\s+/);
  return word !== name || brace !== '{' || rest.length > 0 || opening.includes('#');
};

const isRepeated = ({ entry, path }: Visit<Section>, index: number, all: readonly Visit<Section>[]): boolean =>
  !LISTS.includes(entry.name) && all.findIndex((other) => other.path === path) !== index;

const valueNotOneWord = ({ path, line }: Visit<Item>): Finding => error('pve_value_not_one_word', path, { line });
const braceNotApart = ({ path, line }: Visit<Section>): Finding => error('pve_brace_not_apart', path, { line });
const sectionRepeated = ({ path, line }: Visit<Section>): Finding => error('pve_section_repeated', path, { line });
