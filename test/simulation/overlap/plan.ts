import { oneOf, type Chance } from '../../faults/chance.ts';
import type { PlannedSite } from '../../quiet/plan.ts';
import { chanceFor } from '../chances.ts';
import { KINDS, type Kind, type KindName } from './kinds.ts';

export interface Fault {
  readonly kind: KindName;
  /** null if it hits the second arbiter or Umpire. */
  readonly site: string | null;
  /** The node that it hits, or that returns first. */
  readonly node: 0 | 1;
  /** In seconds after the start. */
  readonly from: number;
  readonly seconds: number;
}

export interface Plan {
  readonly faults: readonly Fault[];
  /** Determines only how long hosts take, and which readings are slow or fail. */
  readonly seed: number;
}

const site = (name: string, usesSecondArbiter: boolean, more: Partial<PlannedSite> = {}): PlannedSite => ({
  name,
  usesSecondArbiter,
  isDirect: false,
  isProxmox: false,
  isRestricted: false,
  hasWrongClock: false,
  whileStopped: null,
  events: [],
  ...more,
});

/** Two customers have a second site. No name is part of another, because the oracle searches for them in the mails. */
export const SITES: readonly PlannedSite[] = [
  site('acme', false),
  site('annex', true, { isDirect: true, branchOf: 'acme' }),
  site('bakery', true),
  site('branch', false, { isDirect: true, branchOf: 'bakery' }),
  site('clinic', true, { isDirect: true }),
  site('dental', false),
  site('estate', true),
  site('florist', false, { hasWrongClock: true }),
  site('garage', true),
  site('hotel', false),
];

/** One for each arbiter. Without a healthy site, Umpire would take each fault for its own. */
const BYSTANDERS = ['garage', 'hotel'];

/** Those of the customers that these faults hit, and the bystanders. Any other would only take time. */
export const sitesOf = (faults: readonly Fault[]): PlannedSite[] => {
  const ownerOf = ({ name, branchOf }: PlannedSite): string => branchOf ?? name;
  const hit = SITES.filter(({ name }) => BYSTANDERS.includes(name) || faults.some((fault) => fault.site === name));
  return SITES.filter((one) => hit.map(ownerOf).includes(ownerOf(one)));
};

const FAULTS_PER_SITE = 5;
const SHARED_FAULTS = 3;
/** All faults begin before the first of these seconds, and end before the second. */
const [LAST_START, LAST_END] = [700, 1_000];
/** Two faults that take the same part leave it this long to start again. */
const REST_SECONDS = 20;
/** After a power cut, the second node needs up to this much longer than the first. */
export const MOST_SECONDS_APART = 100;

const within = (chance: Chance, least: number, most: number): number => Math.round(least + chance() * (most - least));

const endOf = ({ kind, from, seconds }: Fault): number =>
  from + seconds + (kind === 'power is cut' ? MOST_SECONDS_APART : 0);

const partsOf = ({ kind, site: name, node }: Fault): string[] => {
  const { at, takes }: Kind = KINDS[kind];
  if (takes === 'both powers') return [`${name} 0 power`, `${name} 1 power`];
  return [`${name ?? at} ${at === 'node' ? node : ''} ${takes}`];
};

const collide = (one: Fault, other: Fault): boolean =>
  partsOf(one).some((part) => partsOf(other).includes(part)) &&
  one.from < endOf(other) + REST_SECONDS &&
  other.from < endOf(one) + REST_SECONDS;

/** Most faults begin during an earlier one, and many within seconds of its start or its end. */
const startAfter = (earlier: readonly Fault[], chance: Chance): number => {
  if (earlier.length === 0 || chance() < 0.25) return within(chance, 0, LAST_START);
  const { from, seconds } = oneOf(earlier, chance);
  const near = (moment: number): number => moment + within(chance, -15, 30);
  return Math.max(0, oneOf([near(from), near(from + seconds), within(chance, from, from + seconds)], chance));
};

const kindsFor = (planned: PlannedSite | null): KindName[] =>
  (Object.keys(KINDS) as KindName[]).flatMap((name) => {
    const { at, share, needsTunnel }: Kind = KINDS[name];
    const fits = (at === 'node' || at === 'site') === (planned !== null) && !(needsTunnel && planned?.isDirect);
    return fits ? Array.from({ length: share }, () => name) : [];
  });

/** Its faults are in the order of their start. */
export const planOf = (seed: number): Plan => {
  const chance = chanceFor(seed, 'overlapping faults');
  const faults: Fault[] = [];
  const add = (planned: PlannedSite | null): void => {
    const near = SITES.filter(({ name, branchOf }) => name === planned?.branchOf || branchOf === planned?.name);
    const places = [null, planned?.name, ...near.map(({ name }) => name)];
    const earlier = faults.filter((fault) => places.includes(fault.site));
    for (;;) {
      const kind = oneOf(kindsFor(planned), chance);
      const [least, most] = oneOf<readonly [number, number]>(KINDS[kind].seconds, chance);
      const times = { from: startAfter(earlier, chance), seconds: within(chance, least, most) };
      const fault: Fault = { kind, site: planned?.name ?? null, node: chance() < 0.5 ? 0 : 1, ...times };
      const fits = fault.from <= LAST_START && endOf(fault) <= LAST_END;
      if (fits && !faults.some((other) => collide(fault, other))) return void faults.push(fault);
    }
  };
  for (let count = 0; count < SHARED_FAULTS; count += 1) add(null);
  for (let count = 0; count < FAULTS_PER_SITE; count += 1) for (const planned of SITES) add(planned);
  return { faults: faults.toSorted((a, b) => a.from - b.from), seed };
};
