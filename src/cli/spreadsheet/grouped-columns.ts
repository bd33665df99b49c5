import { namesNode, type GroupKind } from './group-kinds.ts';
import type { Group, Stack } from './groups.ts';
import { meaningOf, nodeNumberOf, type Field, type Meaning } from './headings.ts';

/** What its groups make of a column. */
export interface Grouped {
  /** With the groups, where they tell the columns apart. */
  readonly heading: string;
  readonly meaning: Meaning | undefined;
  /** It is about another machine, or may be. */
  readonly isApart?: boolean;
}

const OF_A_LOGIN: readonly (Field | undefined)[] = ['address', 'user', 'port', 'hostKey', 'credential'];

/** Another machine at any level decides. Otherwise the nearest group does that says anything. */
const decidingGroup = ({ groups }: Stack): Group | undefined =>
  groups.find(({ kind }) => kind === 'other' || kind === 'jumpHost') ??
  groups.findLast(({ kind }) => kind !== 'general');

const pathOf = ({ groups }: Stack): string => groups.map(({ text }) => text).join(' ');

/** @param holdsAddresses whether a column has more than bare names */
export const groupedColumns = (stacks: readonly Stack[], holdsAddresses: (at: number) => boolean): Grouped[] => {
  const columns = stacks.map((stack) => ({ stack, meaning: meaningOf(stack.heading), group: decidingGroup(stack) }));
  const addresses = columns.filter(({ meaning }) => meaning?.field === 'address');
  const apartFrom = (...kinds: GroupKind[]): typeof columns =>
    addresses.filter(({ group }) => !group || !kinds.includes(group.kind));
  const areSitesAside = apartFrom('other', 'jumpHost', 'site').length > 0;
  const left = areSitesAside ? apartFrom('other', 'jumpHost', 'site') : apartFrom('other', 'jumpHost');
  // What is above all addresses cannot be about another machine than the nodes.
  const hasChoice = new Set(left.map(({ group }) => `${group?.kind} ${group?.text}`)).size > 1;
  const showsGroups = new Set(addresses.map(({ stack }) => pathOf(stack))).size > 1;
  const hasNodeGroup = addresses.some(({ stack }) => namesNode(pathOf(stack)));
  /** The only "Node 2" or "IP 2" needs no group to be a node, so what is above it is more likely a note. */
  const speaksForItself = ({ heading }: Stack): boolean =>
    !hasNodeGroup &&
    (namesNode(heading) || nodeNumberOf(heading) !== undefined) &&
    addresses.filter(({ stack }) => stack.heading === heading).length === 1;
  const withAddresses = new Set(
    addresses.filter(({ stack }) => !speaksForItself(stack)).map(({ group }) => group?.text),
  );

  return columns.map(({ stack, meaning, group }, at): Grouped => {
    if (!meaning || !OF_A_LOGIN.includes(meaning.field)) return { heading: stack.heading, meaning };
    const heading = `${pathOf(stack)} ${stack.heading}`.trim();
    const isAddress = meaning.field === 'address';
    const ignored = { heading, meaning: undefined, isApart: true };
    const asked = {
      heading,
      meaning: { ...meaning, doubt: `${group?.isAssumed ? 'may be' : 'is'} below "${group?.text}"` },
      isApart: true,
    };
    if (group?.kind === 'jumpHost' && isAddress && left.length > 0) return { ...ignored, meaning: { field: 'via' } };
    if (group?.kind === 'other' || group?.kind === 'jumpHost')
      return (isAddress ? left.length === 0 : group.isAssumed) ? asked : ignored;
    if (group?.kind === 'site' && areSitesAside && isAddress) return ignored;
    if (group?.kind === 'unknown' && hasChoice && withAddresses.has(group.text) && (!isAddress || holdsAddresses(at)))
      return asked;
    // The name of a group need not be above its first column.
    const next = columns[at + 1]?.group;
    if (isAddress && stack.groups.length === 0 && hasNodeGroup && next && next.kind !== 'node' && !namesNode(heading))
      return { ...asked, meaning: { ...meaning, doubt: `may belong to "${next.text}"` } };
    return { heading: showsGroups ? heading : stack.heading, meaning };
  });
};
