import { error } from './finding.ts';
import { conflict } from './refusal.ts';

/** A line may appear twice, so each one in `others` cancels only one. */
const without = (lines: readonly string[], others: readonly string[]): string[] => {
  const left = [...lines];
  for (const line of others) if (left.includes(line)) left.splice(left.indexOf(line), 1);
  return left;
};

/**
 * Compares the outline of a plan that is about to be carried out with the one that a user confirmed.
 * @throws 409 `plan_changed`, with what differs
 */
export const requireConfirmed = (outline: readonly string[], confirmed: readonly string[], subject: string): void => {
  if (outline.length === confirmed.length && outline.every((line, at) => line === confirmed[at])) return;
  const added = without(outline, confirmed);
  const removed = without(confirmed, outline);
  throw conflict(error('plan_changed', subject, { added, removed }));
};
