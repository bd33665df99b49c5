import { basename } from 'node:path';
import ts from 'typescript';
import { QUICK } from '../e2e/worlds/all.ts';

/** A test as its spec declares it. */
export interface DeclaredTest {
  /** The titles of its suites and its own, as they are written. */
  readonly titles: readonly string[];
  /** Whether `npm test` or `npm run test:ci` runs it. */
  readonly runsInCi: boolean;
}

/** Functions that declare a suite which CI runs. Tests inside any other function do not count as running. */
const SUITES = ['describe', 'describeWorld', 'describeManual', 'onEachDatabase', 'onEachDatabasePreferringPostgres'];
/** Skipped only where no lab can start, which fails in CI. */
const IN_A_LAB = 'describe.skipIf(labObstacle() !== null)';
const MODIFIERS = ['each', 'for', 'concurrent'];

/**
 * Reads the tests from the source of a spec, because loading the specs would take minutes. Where the source does not show that a
 * test runs (behind a condition, in a helper function, with computed tags), it counts as not running.
 */
export const declaredTests = (path: string, text: string): DeclaredTest[] => {
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
  const isSelected = !path.startsWith('test/e2e/') || QUICK.includes(basename(path, '.spec.ts'));
  return testsIn(file, { titles: [], runsInCi: isSelected && !text.includes('@module-tag thorough') });
};

const testsIn = (node: ts.Node, outer: DeclaredTest): DeclaredTest[] => {
  if (ts.isCallExpression(node) && node.arguments[0] && isTitle(node.arguments[0])) {
    const [name = '', ...modifiers] = calleeOf(node.expression);
    const title = node.arguments[0];
    const rest = node.arguments.slice(1).filter((argument) => !ts.isNumericLiteral(argument));
    const options = ['describeWorld', 'describeManual'].includes(name) ? [] : rest.slice(0, -1);
    const isPlain = modifiers.every((modifier) => MODIFIERS.includes(modifier)) && options.every(selectsNothing);
    const inner = {
      titles: [...outer.titles, ts.isStringLiteralLike(title) ? title.text : title.getText().slice(1, -1)],
      runsInCi: outer.runsInCi && isPlain && (name === 'it' || SUITES.includes(name)),
    };
    if (name === 'it') return [inner];
    return rest.flatMap((argument) => testsIn(ts.isArrowFunction(argument) ? argument.body : argument, inner));
  }
  const isUncertain = ts.isIfStatement(node) || ts.isConditionalExpression(node) || ts.isFunctionLike(node);
  const inner = { ...outer, runsInCi: outer.runsInCi && !isUncertain };
  const found: DeclaredTest[] = [];
  node.forEachChild((child) => void found.push(...testsIn(child, inner)));
  return found;
};

const isTitle = (node: ts.Node): boolean => ts.isStringLiteralLike(node) || ts.isTemplateExpression(node);

/** `it.concurrent.each(rows)` gives `it`, `concurrent` and `each`. */
const calleeOf = (node: ts.Expression): string[] => {
  if (node.getText() === IN_A_LAB) return ['describe'];
  if (ts.isCallExpression(node)) return calleeOf(node.expression);
  if (ts.isPropertyAccessExpression(node)) return [...calleeOf(node.expression), node.name.text];
  return [node.getText()];
};

/** Whether an argument between the title and the last one leaves the test in: its body, or options that do. */
const selectsNothing = (node: ts.Expression): boolean =>
  ts.isArrowFunction(node) || (ts.isObjectLiteralExpression(node) && node.properties.every(leavesTestIn));

/** A timeout, or the tag of a tool, without which CI fails. */
const leavesTestIn = (option: ts.ObjectLiteralElementLike): boolean =>
  option.name?.getText() === 'timeout' || /^tags: '(?!thorough')\w+'$/.test(option.getText());
