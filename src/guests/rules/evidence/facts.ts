/** `look-guests.sh` has the same limit. */
export const MOST_GUESTS = 1_000;
/** Of any other kind of fact, except for needs and paths. */
const MOST_OF_A_KIND = 5_000;
const MOST_NEEDS = 20_000;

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
    const facts = byKind.get(kind) ?? [];
    byKind.set(kind, facts);
    const most = kind === 'guest' ? MOST_GUESTS : kind === 'need' || kind === 'path' ? MOST_NEEDS : MOST_OF_A_KIND;
    if (facts.push(new Fact(id, pairs)) > most || kind === 'limit') return 'too_large';
  }
  return (kind) => byKind.get(kind) ?? [];
};

export const byId = (facts: readonly Fact[]): ReadonlyMap<string, Fact> =>
  new Map(facts.map((fact) => [fact.id, fact]));
