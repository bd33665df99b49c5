import { isAboutUmpire } from '../../diagnosis/rules/access.ts';
import { causeIs, KEYS, type Assessment } from '../../diagnosis/rules/cause.ts';
import { writtenSpan } from '../../kernel/written-span.ts';
import type { ReportFrame } from './document.ts';
import { writtenCount } from './formats.ts';
import type { Words } from './words/words.ts';

type Kind = keyof Words['summary']['breakKinds'];

/** An incident that ended by itself before anybody was told. */
export interface ShortBreak {
  readonly assessment: Assessment;
  readonly lengthMs: number;
  /** Empty if its cause was the provider's. */
  readonly customer: string;
}

const MOST_CUSTOMERS = 3;

/** In terms that the owner of a business knows. */
const kindOf = ({ key, causes: [cause] }: Assessment): Kind => {
  if (cause?.isAboutArbiter) return 'arbiter';
  if (cause?.code === 'site_dark' || causeIs(cause?.code, 'unconnected')) return 'connection';
  if (isAboutUmpire(key) || [KEYS.site, KEYS.access].some((keyOf) => key.startsWith(keyOf('')))) return 'unchecked';
  return causeIs(cause?.code, 'hostAway') ? 'server' : 'service';
};

/** Only counts them: a fleet whose addresses change every night has thousands in a month. */
export class ShortBreaks {
  private readonly kinds = new Map<Kind, { readonly count: number; readonly longestMs: number }>();
  private readonly customers = new Map<string, number>();

  get count(): number {
    return [...this.kinds.values()].reduce((sum, { count }) => sum + count, 0);
  }

  add({ assessment, lengthMs, customer }: ShortBreak): void {
    const kind = kindOf(assessment);
    const { count = 0, longestMs = 0 } = this.kinds.get(kind) ?? {};
    this.kinds.set(kind, { count: count + 1, longestMs: Math.max(longestMs, lengthMs) });
    if (customer !== '') this.customers.set(customer, (this.customers.get(customer) ?? 0) + 1);
  }

  /** One line for each kind, the most frequent first. A report about all customers also names those that had the most. */
  lines({ customer, language }: Pick<ReportFrame, 'customer' | 'language'>, { summary: says }: Words): string[] {
    const ofKinds = [...this.kinds]
      .toSorted(([, a], [, b]) => b.count - a.count)
      .map(([kind, { count, longestMs }]) =>
        says.breaksOfKind(
          says.breakKinds[kind],
          count,
          writtenCount(count, language),
          writtenSpan(longestMs, language),
        ),
      );
    const most = [...this.customers]
      .toSorted(([, a], [, b]) => b - a)
      .slice(0, MOST_CUSTOMERS)
      .map(([name, count]) => `${name} (${writtenCount(count, language)})`);
    return customer === null && most.length > 0 ? [...ofKinds, says.mostBreaks(most.join(', '))] : ofKinds;
  }
}
