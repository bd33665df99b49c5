import { chanceOf, shuffled, type Chance } from '../faults/chance.ts';
import { TOO_MANY_BREAKS } from './budget.ts';
import { KINDS, SELECTIONS, type KindName, type Selection, type SelectionName } from './kinds.ts';

export interface PlannedEvent {
  readonly kind: KindName;
  readonly seconds: number;
  /** The index of the node, for events that hit one. */
  readonly node: 0 | 1;
}

export interface PlannedSite {
  readonly name: string;
  /** The site whose customer it shares. Only a direct one can, because the others' clusters have the same name. */
  readonly branchOf?: string;
  /** The others are behind NAT, and call in. */
  readonly isDirect: boolean;
  readonly isProxmox: boolean;
  /** The others get their vote from Umpire's own server. */
  readonly usesSecondArbiter: boolean;
  readonly isRestricted: boolean;
  readonly hasWrongClock: boolean;
  /** Its first event, which plays while the service is stopped. */
  readonly whileStopped: PlannedEvent | null;
  readonly events: readonly PlannedEvent[];
}

/** Everything that a seed determines. */
export interface Plan {
  /** These play side by side. */
  readonly sites: readonly PlannedSite[];
  /** The events that concern all sites. */
  readonly before: readonly PlannedEvent[];
  readonly after: readonly PlannedEvent[];
}

export interface Request {
  readonly seed: number;
  readonly events: number;
  readonly selection: SelectionName;
}

const SITE_NAMES = 'acme bakery clinic dental estate florist garage hotel inn joiner kiosk library mill nursery'.split(
  ' ',
);
const FEWEST_SITES = 6;
const EVENTS_PER_SITE = 7;
export const MOST_EVENTS = 100;

const sum = (numbers: readonly number[]): number => numbers.reduce((one, other) => one + other, 0);
const secondsOf = (events: readonly PlannedEvent[]): number =>
  sum(events.map(({ kind, seconds }) => seconds + KINDS[kind].overhead));
export const breaksOf = (events: readonly PlannedEvent[]): number => sum(events.map(({ kind }) => KINDS[kind].breaks));

export const eventsAt = ({ whileStopped, events }: PlannedSite): readonly PlannedEvent[] =>
  whileStopped ? [whileStopped, ...events] : events;

/** The service starts again when the last site has played. Only those that have played then need a rest. */
const busySecondsOf = (site: PlannedSite, sites: readonly PlannedSite[]): number =>
  Math.max(...sites.map(({ whileStopped }) => whileStopped?.seconds ?? 0)) -
  (site.whileStopped?.seconds ?? 0) +
  secondsOf(eventsAt(site));

/** Roughly, without the installation. */
export const minutesOf = ({ sites, before, after }: Plan): number =>
  (secondsOf([...before, ...after]) + Math.max(...sites.map((site) => busySecondsOf(site, sites)))) / 60;

/** Every kind comes once before any comes twice. */
const drawKinds = (count: number, { kinds }: Selection, chance: Chance): KindName[] => {
  const repeats = kinds.flatMap((kind) => Array.from({ length: KINDS[kind].share - 1 }, () => kind));
  const all = [...shuffled(kinds, chance), ...shuffled(repeats, chance)];
  if (count > all.length) throw new Error(`there are only ${all.length} such events`);
  return all.slice(0, count);
};

/** @param isLong whether it lasts nearly as long as it may */
const drawEvent = (kind: KindName, isLong: boolean, { longestSeconds }: Selection, chance: Chance): PlannedEvent => {
  const [least, limit] = KINDS[kind].seconds;
  const most = Math.min(limit, longestSeconds(KINDS[kind]));
  const share = isLong ? 1 - chance() / 20 : chance();
  return { kind, seconds: Math.round(least + share * (most - least)), node: chance() < 0.5 ? 0 : 1 };
};

/** Only the event that is meant to may take a site to the number of breaks that is worth a warning. */
const fits = (event: PlannedEvent, site: PlannedSite): boolean => {
  const { where, breaks, isJob } = KINDS[event.kind];
  const earlier = breaksOf(eventsAt(site));
  if (where === (site.isDirect ? 'nat' : 'direct')) return false;
  if (isJob && (site.isRestricted || site.hasWrongClock)) return false;
  if (breaks >= TOO_MANY_BREAKS) return earlier === 0;
  return breaks === 0 || earlier + breaks < TOO_MANY_BREAKS;
};

/** @throws Error if there are not so many events, or the sites cannot take them */
export const planOf = (request: Request): Plan => {
  const chance = chanceOf(request.seed);
  const selection: Selection = SELECTIONS[request.selection];
  const unwatched = shuffled(selection.whileStopped, chance)
    .slice(0, Math.floor(request.events / 5))
    .map((kind) => drawEvent(kind, false, selection, chance));
  const drawn = drawKinds(request.events - unwatched.length, selection, chance).map((kind, index, kinds) =>
    drawEvent(kind, kinds.indexOf(kind) === index, selection, chance),
  );
  const count = Math.max(FEWEST_SITES, Math.floor(request.events / EVENTS_PER_SITE));
  const names = SITE_NAMES.slice(0, count);
  const stoppedAt = shuffled(names, chance);
  const sites = names.map((name, index) => ({
    name,
    isDirect: index === 0,
    isProxmox: index % 3 === 1,
    usesSecondArbiter: index % 4 >= 2,
    isRestricted: index === 1,
    hasWrongClock: index === 5,
    whileStopped: unwatched[stoppedAt.indexOf(name)] ?? null,
    events: [] as PlannedEvent[],
  }));
  const isWide = ({ kind }: PlannedEvent): boolean => KINDS[kind].where === 'all';
  // The longest go first, each to the site that has least to do, so that all sites end at about the same time.
  const longestFirst = drawn.filter((event) => !isWide(event)).toSorted((a, b) => secondsOf([b]) - secondsOf([a]));
  for (const event of longestFirst) {
    const candidates = shuffled(sites, chance).filter((site) => fits(event, site));
    const [site] = candidates.toSorted((one, other) => busySecondsOf(one, sites) - busySecondsOf(other, sites));
    if (!site) throw new Error(`no site can take "${event.kind}"`);
    site.events.push(event);
  }
  const wide = drawn.filter(isWide);
  const early = Math.floor(chance() * (wide.length + 1));
  return {
    sites: sites.map((site) => ({ ...site, events: shuffled(site.events, chance) })),
    before: wide.slice(0, early),
    after: wide.slice(early),
  };
};
