import type { Command } from 'commander';
import type { Cluster, Hit } from '../../client/umpire.ts';
import { closestTo } from '../kernel/closest.ts';
import { exactHits } from '../kernel/exact-hits.ts';
import { folded } from '../kernel/folded.ts';
import { ambiguous, notFound, wrongUsage } from './exit.ts';
import type { Session } from './session.ts';

export type Kind = Hit['type'];

/** What to type in order to mean exactly this one. */
export const pathOf = ({ name, customerName }: { name: string; customerName?: string | null }): string =>
  customerName ? `${customerName}/${name}` : name;

export { quoted } from '../kernel/shell-word.ts';

const search = async ({ umpire }: Session, q: string, kinds: readonly Kind[]): Promise<Hit[]> =>
  (await Promise.all(kinds.map((type) => umpire.search.find({ q, type })))).flatMap(({ items }) => items);

/**
 * The one thing that a person means by a name, `customer/name`, a unique beginning, an address, a reference or an id.
 * With `--yes` a beginning is not enough, because tomorrow it may fit another cluster.
 */
export const find = (session: Session, text: string, ...kinds: Kind[]): Promise<Hit> =>
  findPreferring(session, text, kinds, []);

/** As `find`. One of the other kinds is meant only if none of the preferred kinds fits the whole text. */
export const findPreferring = async (
  session: Session,
  text: string,
  preferred: readonly Kind[],
  otherKinds: readonly Kind[],
): Promise<Hit> => {
  const kinds = [...preferred, ...otherKinds];
  if (text.trim() === '') throw wrongUsage(`The name of the ${kinds.join(' or ')} is empty.`);
  const hits = await search(session, text, kinds);
  const ofPreferred = exactHits(hits).filter(({ type }) => preferred.includes(type));
  // "10.0.0.1" is not short for "10.0.0.12", nor is "psa:47" for "psa:4711".
  const begun = hits.filter(({ match, by }) => match === 'prefix' && by === 'name' && !session.flags.yes);
  const [one, ...others] = [ofPreferred, exactHits(hits), begun].find(({ length }) => length > 0) ?? [];
  if (one && others.length === 0) return one;
  if (!one)
    throw notFound(
      `No ${new Intl.ListFormat('en-GB', { type: 'disjunction' }).format(kinds)} is called "${text}".${await suggestion(session, text, kinds, hits)}`,
    );
  const all = [one, ...others];
  // Typing such a path would be refused again, so only its id chooses it.
  const needsId = (hit: Hit): boolean =>
    all.some((other) => other !== hit && [pathOf(other), other.name].map(folded).includes(folded(pathOf(hit))));
  const lines = all.map((hit) => `${pathOf(hit)}${needsId(hit) ? `  ${hit.type} ${hit.id}` : ''}`);
  throw ambiguous(`"${text}" fits several:`, lines);
};

/**
 * For a command that changes nothing. A cluster is often named after its customer: "Bakery" is then the customer, and "bakery" or
 * "Bakery/bakery" the cluster.
 */
export const findToShow = async (session: Session, text: string): Promise<Hit> => {
  const hits = text.trim() === '' ? [] : await search(session, text, ['arbiter', 'customer']);
  const [one, ...others] = hits.filter(({ name }) => name === text);
  return one && others.length === 0 ? one : findPreferring(session, text, ['cluster'], ['arbiter', 'customer']);
};

const suggestion = async (
  session: Session,
  text: string,
  kinds: readonly Kind[],
  hits: readonly Hit[],
): Promise<string> => {
  if (hits.length > 0) {
    const why = session.flags.yes && hits[0]?.match === 'prefix' ? ' Give the whole name.' : '';
    return `${why} Did you mean ${hits.slice(0, 3).map(pathOf).join(', ')}?`;
  }
  const names = (await search(session, text.slice(0, 2), kinds)).map(({ name }) => name);
  const meant = closestTo(folded(text), names.map(folded), 2);
  return meant === undefined ? '' : ` Did you mean ${names.find((name) => folded(name) === meant) ?? meant}?`;
};

export const findCluster = async (session: Session, text: string): Promise<Cluster> =>
  session.umpire.clusters.get((await find(session, text, 'cluster')).id);

/** For an option that may be missing. */
export const idOf = async (session: Session, text: string | undefined, kind: Kind): Promise<string | undefined> =>
  text === undefined ? undefined : (await find(session, text, kind)).id;

export type ListSubject = { clusterId?: string; arbiterId?: string; customerId?: string };

/** The field by which the API names what was found. */
export const subjectOf = ({ type, id }: Hit): ListSubject => ({ [`${type}Id`]: id });

/** For a list that takes a name, `--customer`, or both. */
export const subjectIn = async (session: Session, name?: string, customer?: string): Promise<ListSubject> => {
  const customerId = await idOf(session, customer, 'customer');
  if (name === undefined) return { customerId };
  if (customerId === undefined) return subjectOf(await findToShow(session, name));
  return { ...subjectOf(await findPreferring(session, name, ['cluster'], ['arbiter'])), customerId };
};

/** Gives a command that lists things its `--customer`. */
export const withCustomerFilter = (command: Command): Command =>
  command.option('--customer <name>', 'only of this customer').hook('preSubcommand', (_, subcommand) => {
    // Commander gives the option to this command even if it follows a subcommand, which must neither lose nor ignore it.
    const { customer } = command.opts<{ customer?: string }>();
    if (customer === undefined) return;
    if (!subcommand.options.some(({ long }) => long === '--customer'))
      subcommand.error("error: unknown option '--customer'");
    subcommand.setOptionValue('customer', customer);
  });

/** @param name the customer that an argument names instead */
export const customerFilter = async (session: Session, name = session.flags.customer) => ({
  customerId: await idOf(session, name, 'customer'),
});
