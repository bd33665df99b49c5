import { chanceOf, shuffled, type Chance } from '../faults/chance.ts';
import { TOO_MANY_BREAKS } from './budget.ts';
import { KINDS, LONGEST_QUICK_SECONDS, QUICK_KINDS, type KindName } from './kinds.ts';

export interface PlannedEvent {
  readonly kind: KindName;
  readonly seconds: number;
  /** The index of the node, for events that hit one. */
  readonly node: 0 | 1;
}

export interface PlannedSite {
  readonly name: string;
  /** The others are behind NAT, and call in. */
  readonly isDirect: boolean;
  readonly isProxmox: boolean;
  /** The others get their vote from Umpire's own server. */
  readonly usesSecondArbiter: boolean;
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
  readonly isQuick: boolean;
}

const SITE_NAMES = 'acme bakery clinic dental estate florist garage hotel inn joiner kiosk library mill nursery'.split(
  ' ',
);
const FEWEST_SITES = 5;
const EVENTS_PER_SITE = 7;
export const MOST_EVENTS = 100;

const sum = (numbers: readonly number[]): number => numbers.reduce((one, other) => one + other, 0);
const secondsOf = (events: readonly PlannedEvent[]): number =>
  sum(events.map(({ kind, seconds }) => seconds + KINDS[kind].overhead));
export const breaksOf = (events: readonly PlannedEvent[]): number => sum(events.map(({ kind }) => KINDS[kind].breaks));

/** Roughly, without the installation. */
export const minutesOf = ({ sites, before, after }: Plan): number =>
  (secondsOf([...before, ...after]) + Math.max(...sites.map(({ events }) => secondsOf(events)))) / 60;

/** Every kind comes once before any comes twice. */
const drawKinds = ({ events, isQuick }: Request, chance: Chance): KindName[] => {
  const kinds = isQuick ? QUICK_KINDS : (Object.keys(KINDS) as KindName[]);
  const repeats = kinds.flatMap((kind) => Array.from({ length: KINDS[kind].share - 1 }, () => kind));
  const all = [...shuffled(kinds, chance), ...shuffled(repeats, chance)];
  if (events > all.length) throw new Error(`there are only ${all.length} such events`);
  return all.slice(0, events);
};

/** The first event of a kind lasts nearly as long as it may. */
const drawEvents = (request: Request, chance: Chance): PlannedEvent[] =>
  drawKinds(request, chance).map((kind, index, kinds) => {
    const [least, most] = KINDS[kind].seconds;
    const share = kinds.indexOf(kind) === index ? 1 - chance() / 20 : chance();
    const seconds = Math.round(least + share * (most - least));
    return {
      kind,
      seconds: request.isQuick ? Math.min(seconds, LONGEST_QUICK_SECONDS) : seconds,
      node: chance() < 0.5 ? 0 : 1,
    };
  });

/** Only the event that is meant to may take a site to the number of breaks that is worth a warning. */
const fits = (event: PlannedEvent, { isDirect, events }: PlannedSite): boolean => {
  const { where, breaks } = KINDS[event.kind];
  if (where === (isDirect ? 'nat' : 'direct')) return false;
  if (breaks >= TOO_MANY_BREAKS) return breaksOf(events) === 0;
  return breaks === 0 || breaksOf(events) + breaks < TOO_MANY_BREAKS;
};

/** @throws Error if there are not so many events, or the sites cannot take them */
export const planOf = (request: Request): Plan => {
  const chance = chanceOf(request.seed);
  const drawn = drawEvents(request, chance);
  const count = Math.max(FEWEST_SITES, Math.floor(request.events / EVENTS_PER_SITE));
  const sites = SITE_NAMES.slice(0, count).map((name, index) => ({
    name,
    isDirect: index === 0,
    isProxmox: index % 3 === 1,
    usesSecondArbiter: index % 4 >= 2,
    events: [] as PlannedEvent[],
  }));
  const isWide = ({ kind }: PlannedEvent): boolean => KINDS[kind].where === 'all';
  // The longest go first, each to the site that has least to do, so that all sites end at about the same time.
  const longestFirst = drawn.filter((event) => !isWide(event)).toSorted((a, b) => secondsOf([b]) - secondsOf([a]));
  for (const event of longestFirst) {
    const candidates = shuffled(sites, chance).filter((site) => fits(event, site));
    const [site] = candidates.toSorted((one, other) => secondsOf(one.events) - secondsOf(other.events));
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
