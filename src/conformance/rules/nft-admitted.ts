import {
  intersection,
  everyAddress,
  NO_ADDRESS,
  union,
  without,
  type AddressRanges,
} from '../../kernel/address-ranges.ts';
import { conditionHolds, type Question, type Sources } from './nft-condition.ts';
import { isRow, placeIn, type BaseChain, type Ruleset, type Statement } from './nft-ruleset.ts';

/** The addresses that can reach a port. */
export interface Admitted {
  /** No other addresses are admitted, even if some rules were not understood. */
  readonly addresses: AddressRanges;
  /** All relevant rules were understood, so exactly these addresses are admitted. */
  readonly exact: boolean;
}

const fromSources = (group: AddressRanges, { ranges, negated }: Sources): AddressRanges =>
  negated ? without(group, union(ranges)) : intersection(group, union(ranges));

/** Statements that neither decide about packets nor filter them. */
const HARMLESS = ['counter', 'log', 'mangle', 'notrack', 'ct helper', 'comment'];
const VERDICTS = ['accept', 'drop', 'reject', 'jump', 'goto', 'return', 'continue'];
const MAX_DEPTH = 16;
/** Limits the work for chains that jump to each other many times. Beyond this, the result is not exact. */
const MAX_RULES = 50_000;

interface Flow {
  /** Accepted within the chain; not decided at its end; returned to the calling chain. */
  readonly accepted: AddressRanges;
  readonly passed: AddressRanges;
  readonly returned: AddressRanges;
}

/** Follows new connections to a port through a base chain. Statements that are not understood count as accepting, so that no address is missed. */
class Walk {
  exact = true;
  private left = MAX_RULES;

  constructor(
    private readonly ruleset: Ruleset,
    private readonly question: Question,
    private readonly base: BaseChain,
  ) {}

  all(group: AddressRanges): AddressRanges {
    const { accepted, passed, returned } = this.chain(this.base.chain, group, 0);
    return this.base.drops ? accepted : union(accepted, union(passed, returned));
  }

  private chain(name: string, entering: AddressRanges, depth: number): Flow {
    const { family, table } = this.base;
    let flow: Flow = { accepted: NO_ADDRESS, passed: entering, returned: NO_ADDRESS };
    if (depth > MAX_DEPTH) return this.notFollowed(flow);
    for (const rule of this.ruleset.rules.get(placeIn(family, table, name)) ?? []) {
      if (flow.passed.length === 0) return flow;
      this.left -= 1;
      if (this.left < 0) return this.notFollowed(flow);
      flow = this.rule(rule, flow, depth);
    }
    return flow;
  }

  private notFollowed({ accepted, passed, returned }: Flow): Flow {
    this.exact = false;
    return { accepted: union(accepted, passed), passed, returned };
  }

  private rule(rule: readonly Statement[], flow: Flow, depth: number): Flow {
    let matching = flow.passed;
    let clear = true;
    for (const statement of rule) {
      if (HARMLESS.includes(statement.kind)) continue;
      if (VERDICTS.includes(statement.kind)) return this.verdict(statement, { flow, matching, clear, depth });
      if (statement.kind !== 'match' && !isMatchOfTables(statement) && !isLimit(statement))
        return this.notUnderstood(flow, matching);
      const place = { ruleset: this.ruleset, ...this.base };
      const holds =
        statement.kind === 'match' ? conditionHolds(statement, { question: this.question, place }) : 'unclear';
      if (holds === 'never') return flow;
      if (holds === 'unclear') clear = false;
      else if (holds !== 'always') matching = fromSources(matching, holds);
      if (matching.length === 0) return flow;
    }
    return flow;
  }

  private notUnderstood(flow: Flow, matching: AddressRanges): Flow {
    this.exact = false;
    return { ...flow, accepted: union(flow.accepted, matching) };
  }

  private verdict({ kind, value }: Statement, { flow, matching, clear, depth }: Reached): Flow {
    if (!clear) this.exact = false;
    const { accepted, returned } = flow;
    // If it is unclear whether a rule applies, the next rules apply as well.
    const passed = clear ? without(flow.passed, matching) : flow.passed;
    switch (kind) {
      case 'accept':
        return { accepted: union(accepted, matching), passed, returned };
      case 'drop':
      case 'reject':
        return { accepted, passed, returned };
      case 'return':
        return { accepted, passed, returned: union(returned, matching) };
      case 'jump':
      case 'goto': {
        const target = isRow(value) && typeof value['target'] === 'string' ? value['target'] : '';
        const inside = this.chain(target, matching, depth + 1);
        const back = union(inside.passed, inside.returned);
        const through = union(accepted, inside.accepted);
        return kind === 'jump'
          ? { accepted: through, passed: union(passed, back), returned }
          : { accepted: through, passed, returned: union(returned, back) };
      }
      default:
        return flow;
    }
  }
}

interface Reached {
  readonly flow: Flow;
  readonly matching: AddressRanges;
  readonly clear: boolean;
  readonly depth: number;
}

/** An iptables match that nft cannot express. An iptables target could do anything, so it does not count here. */
const isMatchOfTables = ({ kind, value }: Statement): boolean =>
  kind === 'xt' && isRow(value) && value['type'] === 'match';
const isLimit = ({ kind }: Statement): boolean => ['limit', 'quota', 'ct count'].includes(kind);

/** The addresses that can connect to a port. Packets must pass every base chain. */
export const admittedBy = (ruleset: Ruleset, question: Question): Admitted => {
  const family = question.family === 4 ? 'ip' : 'ip6';
  let exact = true;
  let addresses = everyAddress(question.family);
  for (const base of ruleset.baseChains.filter((chain) => chain.family === 'inet' || chain.family === family)) {
    const walk = new Walk(ruleset, question, base);
    addresses = walk.all(addresses);
    exact &&= walk.exact;
  }
  return { addresses, exact };
};
