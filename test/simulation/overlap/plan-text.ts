import { KINDS, type KindName } from './kinds.ts';
import { SITES, type Fault, type Plan } from './plan.ts';

/* A plan as the command prints it, and as the files in ../regressions have it. */

const whatOf = ({ kind, site, node }: Omit<Fault, 'from' | 'seconds'>): string => {
  const host = `${site}-${node + 1}`;
  if (site === null) return kind;
  if (kind === 'power is cut') return `${site}: ${kind}, and ${host} returns first`;
  return `${KINDS[kind].at === 'node' ? host : site}: ${kind}`;
};

export const faultText = (fault: Fault): string => {
  const [from, to] = [fault.from, fault.from + fault.seconds].map((second) => String(second).padStart(4));
  return `${from} s to ${to} s  ${whatOf(fault)}`;
};

export const planText = ({ faults, seed }: Plan): string =>
  [...faults.map(faultText), `with the delays of seed ${seed}`].join('\n');

const POSSIBLE = (Object.keys(KINDS) as KindName[]).flatMap((kind) => {
  const places = ['node', 'site'].includes(KINDS[kind].at) ? SITES.map(({ name }) => name) : [null];
  return places.flatMap((site) => ([0, 1] as const).map((node) => ({ kind, site, node })));
});

const faultIn = (line: string): Fault => {
  const [, from, to, what] = /^(\d+) s to +(\d+) s +(.+)$/.exec(line) ?? [];
  const fault = POSSIBLE.find((one) => whatOf(one) === what);
  if (!fault || Number(to) < Number(from)) throw new Error(`"${line}" is no fault`);
  return { ...fault, from: Number(from), seconds: Number(to) - Number(from) };
};

/** Lines that begin with `#` are comments. @throws if it does not understand a line, or finds no fault */
export const parsePlan = (text: string): Plan => {
  const lines = text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '' && !line.startsWith('#'));
  const [, seed] = /^with the delays of seed (\d+)$/.exec(lines.at(-1) ?? '') ?? [];
  const faults = (seed === undefined ? lines : lines.slice(0, -1)).map(faultIn);
  if (faults.length === 0) throw new Error('It has no fault');
  return { faults, seed: Number(seed ?? 1) };
};
