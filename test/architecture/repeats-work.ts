import ts from 'typescript';

const isCallOf = (node: ts.Node, callee: RegExp): node is ts.CallExpression =>
  ts.isCallExpression(node) && callee.test(node.expression.getText());

const contains = (node: ts.Node, isWanted: (node: ts.Node) => boolean): boolean =>
  isWanted(node) || ts.forEachChild(node, (child) => contains(child, isWanted)) === true;

/** The names of the functions and methods that this node is in. */
const functionsAround = (node: ts.Node): string[] => {
  if (ts.isSourceFile(node)) return [];
  const name = ts.isFunctionLike(node) ? ts.getNameOfDeclaration(node)?.getText() : undefined;
  return [...(name === undefined ? [] : [name]), ...functionsAround(node.parent)];
};

const isSelfRenewingTimeout = (node: ts.Node): boolean =>
  isCallOf(node, /^setTimeout$/) &&
  contains(node, (inner) => ts.isIdentifier(inner) && functionsAround(node).includes(inner.text));

/** Elsewhere such a loop belongs to a step or a request, and ends with it. */
const isSleepLoopFromStart = (node: ts.Node): boolean =>
  ts.isIterationStatement(node, false) &&
  contains(node, (inner) => isCallOf(inner, /^(wait|sleep)$/)) &&
  functionsAround(node).some((name) => /^on(ModuleInit|ApplicationBootstrap)$/.test(name));

/** Only a file with one of these can repeat work. Looking for them is much faster than walking its tree. */
export const TIMER_WORDS = /setInterval|setTimeout|new Repeat\b|[qQ]ueue\.every\(|againInMs|\b(wait|sleep)\(/;

/** Whether this code has work done again and again as time passes. */
export const repeatsWork = (node: ts.Node): boolean =>
  isCallOf(node, /\bsetInterval$/) ||
  isCallOf(node, /[qQ]ueue\.every$/) ||
  (ts.isNewExpression(node) && node.expression.getText() === 'Repeat') ||
  (ts.isObjectLiteralElement(node) && node.name?.getText() === 'againInMs') ||
  isSelfRenewingTimeout(node) ||
  isSleepLoopFromStart(node);
