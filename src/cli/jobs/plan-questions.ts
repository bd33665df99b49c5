import type { Plan } from '../../../client/umpire.ts';
import { declined } from '../exit.ts';
import type { Session } from '../session.ts';
import { findingsText } from '../terminal/terminal.ts';

type Question = Plan['questions'][number];
export type Alternative = NonNullable<Question['alternative']>;

/** The options with which to plan again, or what the user wants instead. */
type Answer = Pick<Question, 'options'> | Alternative;

/**
 * Asks a person the questions for which the service has refused a plan. `--yes` answers none (invariant 53).
 * @returns null if there is no question, or nobody to ask
 * @throws Stop for a no
 */
export const askQuestions = async (
  { flags, terminal }: Session,
  name: string,
  { questions, findings }: Plan,
): Promise<Answer | null> => {
  if (questions.length === 0 || flags.yes || !terminal.canAsk) return null;
  terminal.say(`${name}:\n${findingsText(findings.filter(({ severity }) => severity !== 'info'))}`);
  for (const { text, alternative } of questions) {
    const key = alternative?.text.charAt(0);
    const other = alternative ? `, ${key} to ${alternative.text}` : '';
    const answer = (await terminal.ask(`${text} [y/N${other}]`)).toLowerCase();
    if (alternative && answer === key) return alternative;
    if (!/^y(es)?$/.test(answer)) throw declined();
  }
  return { options: Object.fromEntries(questions.flatMap(({ options }) => Object.entries(options))) };
};
