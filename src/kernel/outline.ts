import { error } from './finding.ts';
import { conflict } from './refusal.ts';

/** A line may appear twice, so each one in `others` cancels only one. */
const without = (lines: readonly string[], others: readonly string[]): string[] => {
  const left = [...lines];
  for (const line of others) if (left.includes(line)) left.splice(left.indexOf(line), 1);
  return left;
};

const MOST_NAMED = 10;

const sentence = (lead: string, lines: readonly string[]): string[] => {
  const more = lines.length > MOST_NAMED ? `; and ${lines.length - MOST_NAMED} more` : '';
  return lines.length === 0 ? [] : [`${lead}: ${lines.slice(0, MOST_NAMED).join('; ')}${more}.`];
};

/**
 * Compares the outline of a plan that is about to be carried out with the one that a user confirmed.
 * @throws 409 `plan_changed`, with what differs
 */
export const requireConfirmed = (outline: readonly string[], confirmed: readonly string[], subject: string): void => {
  if (outline.length === confirmed.length && outline.every((line, at) => line === confirmed[at])) return;
  const [added, removed] = [without(outline, confirmed), without(confirmed, outline)];
  const differences = [...sentence('No longer in it', removed), ...sentence('New in it', added)];
  const message = [
    'The plan has changed since it was shown, so nothing was started.',
    ...(differences.length > 0 ? differences : ['Its order is different.']),
    'Review the new plan, and confirm that.',
  ].join(' ');
  throw conflict('plan_changed', message, [error('plan_changed', subject, message, { added, removed })]);
};
