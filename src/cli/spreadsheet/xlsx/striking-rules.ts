import { rangeIn, type Range } from './places.ts';
import { strikeOf, type Styles } from './styles.ts';
import { childOf, childrenOf, numberIn, type Element } from './xml.ts';

/** It strikes some of its cells through. A workbook does not store which ones. */
export interface StrikingRule {
  /** How the user finds it. */
  readonly name: string;
  readonly ranges: readonly Range[];
}

export const ruleOfFormat = (format: Element, { added }: Styles): StrikingRule | undefined => {
  const strikes = (rule: Element): boolean => {
    // A rule in an extension has its format with it.
    const own = childOf(rule, 'dxf');
    return own ? strikeOf(childOf(own, 'font')) : added[numberIn(rule, 'dxfId')] === true;
  };
  const where = (format.attributes.get('sqref') ?? childOf(format, 'sqref')?.text ?? '').trim();
  if (where === '' || !childrenOf(format, 'cfRule').some(strikes)) return undefined;
  return { name: `the conditional format of ${where.slice(0, 40)}`, ranges: where.split(/[\s,]+/).map(rangeIn) };
};

export const ruleOfTable = (table: Element, { strikingTables }: Styles): StrikingRule | undefined => {
  const style = childOf(table, 'tableStyleInfo')?.attributes.get('name');
  if (style === undefined || !strikingTables.has(style)) return undefined;
  return { name: `the table style "${style}"`, ranges: [rangeIn(table.attributes.get('ref'))] };
};
