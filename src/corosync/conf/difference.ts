import { error, type Finding } from '../../kernel/finding.ts';
import { rawLines } from './print.ts';
import { replaced, rewrite, withValue } from './rewrite.ts';
import { isWithin, itemsOf, type CorosyncConf, type Item } from './tree.ts';

/**
 * Proves that a change touched nothing but `quorum.device`, `quorum.two_node`, `quorum.expected_votes` and the value of
 * `totem.config_version` (invariant 13): with these taken out, both files must be the same, line for line and byte
 * for byte. A file without a config_version may gain one.
 *
 * @returns no finding, or one error that names the first line that differs by its number, counted from 1 without the
 * lines taken out. The line itself is not quoted: it may hold a key.
 */
export const onlyAllowedDifference = (before: CorosyncConf, after: CorosyncConf): readonly Finding[] => {
  const kept = linesThatMustStay(before);
  const added = versionIn(before) ? undefined : versionIn(after);
  const found = linesThatMustStay(added ? replaced(after, added) : after);
  const length = Math.max(kept.length, found.length);
  const at = Array.from({ length }, (_, index) => index).find((index) => kept[index] !== found[index]);
  return at === undefined ? [] : [error('forbidden_difference', 'corosync.conf', { line: at + 1 })];
};

const versionIn = (conf: CorosyncConf): Item | undefined =>
  itemsOf(conf).find(({ path }) => path === 'totem.config_version')?.entry;

const linesThatMustStay = (conf: CorosyncConf): readonly string[] => {
  const rest = rewrite(conf, (entry, path) => {
    if (path === 'quorum.two_node' || path === 'quorum.expected_votes' || isWithin(path, 'quorum.device')) return [];
    return entry.kind === 'item' && path === 'totem.config_version' ? withValue(entry, '') : entry;
  });
  return rawLines(rest.entries);
};
