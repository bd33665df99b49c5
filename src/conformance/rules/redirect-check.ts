import type { Redirect } from '../../inventory/arbiters/rules/vote-address.ts';
import type { Action } from '../../kernel/action.ts';
import { union, without, type AddressRanges } from '../../kernel/address-ranges.ts';
import { metIf, unknown, type CheckVerdict } from './check.ts';
import { byRunning } from './fixes.ts';
import { conditionHolds, type Question } from './nft-condition.ts';
import { isRow, placeIn, type Ruleset } from './nft-ruleset.ts';
import { FAMILIES, ofFamily } from './port-check.ts';

/** A redirect as it is recorded. */
export interface RedirectSeen extends Redirect {
  /** The qnetd's own port. */
  readonly to: number;
  /** The job that loads it again. */
  readonly repair: Action;
}

/** The addresses whose connections the table of redirect.sh leads to the qnetd on this port. */
const redirected = (ruleset: Ruleset, question: Question, to: number): AddressRanges => {
  const place = { ruleset, family: 'inet', table: `umpire_redirect_${to}` };
  const rules = ruleset.rules.get(placeIn(place.family, place.table, 'prerouting')) ?? [];
  const sources = rules
    .filter((rule) => rule.some(({ kind, value }) => kind === 'redirect' && isRow(value) && value['port'] === to))
    .map((rule) => rule.filter(({ kind }) => kind === 'match').map((one) => conditionHolds(one, { question, place })))
    .filter((conditions) => !conditions.includes('never'))
    .flat()
    .flatMap((holds) => (typeof holds === 'object' && !holds.negated ? holds.ranges : []));
  return union(sources);
};

export const redirectVerdict = ({ port, sources, to, repair }: RedirectSeen, ruleset: Ruleset | null): CheckVerdict => {
  if (ruleset === null) return unknown({ port, why: 'the nft rules could not be read' });
  const pairs = FAMILIES.map((family) => ({
    recorded: ofFamily(sources, family),
    loaded: redirected(ruleset, { family, port }, to),
  }));
  const lacksSources = pairs.some(({ recorded, loaded }) => without(recorded, loaded).length > 0);
  const hasOtherSources = pairs.some(({ recorded, loaded }) => without(loaded, recorded).length > 0);
  const problem = lacksSources
    ? `The nodes dial port ${port}, but the arbiter does not redirect it to their qnetd for all of their addresses.`
    : `The arbiter redirects port ${port} for addresses that were not declared.`;
  const evidence = { port, sources, lacksSources, hasOtherSources };
  return metIf(!lacksSources && !hasOtherSources, byRunning(repair, problem), evidence);
};
