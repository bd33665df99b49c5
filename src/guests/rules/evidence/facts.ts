/** `look-guests.sh` has the same limit. */
export const MOST_GUESTS = 1_000;

/* Root on a node can print anything, and must not be able to keep the service busy for other customers. */
const MOST_FACTS: ReadonlyMap<string, number> = new Map([
  ['limit', 0],
  ['guest', MOST_GUESTS],
  ...['status', 'resource', 'service', 'job', 'replica'].map((kind): [string, number] => [kind, 3 * MOST_GUESTS]),
  ...['need', 'path', 'source'].map((kind): [string, number] => [kind, 20 * MOST_GUESTS]),
]);
const MOST_OTHER_FACTS = 300;
/** Of the values and the items of their lists in one line, apart from the guests of a rule. */
const MOST_ITEMS = 300;
const MOST_GUESTS_IN_RULES = 5 * MOST_GUESTS;

const LINE = /^[a-z]+ [\w.:,@/*+?-]{1,253}(?: [a-z_]+=[\w.:,@/*+?-]{1,20000})*$/;

/** One line of the script: `KIND ID KEY=VALUE…`. */
export class Fact {
  readonly id: string;
  private readonly pairs: readonly string[];

  constructor(id: string, pairs: readonly string[]) {
    this.id = id;
    this.pairs = pairs;
  }

  text(key: string): string | null {
    return this.values(key).at(-1) ?? null;
  }

  /** @returns null unless it is a whole number */
  number(key: string): number | null {
    const text = this.text(key) ?? '';
    return /^\d{1,15}$/.test(text) ? Number(text) : null;
  }

  /** As `parse_boolean` in PVE::JSONSchema. */
  isOn(key: string): boolean {
    return /^(?:1|on|yes|true)$/i.test(this.text(key) ?? '');
  }

  /** The items of all its values. */
  list(key: string): string[] {
    return this.values(key).flatMap((value) => value.split(',').filter(Boolean));
  }

  private values(key: string): string[] {
    return this.pairs.filter((pair) => pair.startsWith(`${key}=`)).map((pair) => pair.slice(key.length + 1));
  }
}

export type Facts = (kind: string) => readonly Fact[];

export const NO_FACT: Fact = new Fact('', []);

/** Why a report cannot be used. */
export type ReportProblem = 'too_large' | 'unreadable';

/** A line that is missing or damaged may be the one that keeps a guest from starting, so it spoils the whole report. */
export const factsIn = (text: string): Facts | ReportProblem => {
  const lines = text.split('\n');
  if (lines.pop() !== 'end' || !lines.every((line) => LINE.test(line))) return 'unreadable';
  const byKind = new Map<string, Fact[]>();
  for (const line of lines) {
    const [kind = '', id = '', ...pairs] = line.split(' ');
    const facts = byKind.getOrInsert(kind, []);
    if (facts.push(new Fact(id, pairs)) > (MOST_FACTS.get(kind) ?? MOST_OTHER_FACTS)) return 'too_large';
    if (line.replace(/ resources=\S+/, '').split(/[ ,]/, MOST_ITEMS + 1).length > MOST_ITEMS) return 'too_large';
  }
  if (byKind.get('rule')?.flatMap((rule) => rule.list('resources'))[MOST_GUESTS_IN_RULES]) return 'too_large';
  return (kind) => byKind.get(kind) ?? [];
};

export const byId = (facts: readonly Fact[]): ReadonlyMap<string, Fact> =>
  new Map(facts.map((fact) => [fact.id, fact]));
