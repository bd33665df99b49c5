import type { Plan } from '../../../client/umpire.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Session } from '../session.ts';

export type Alternative = NonNullable<Plan['questions'][number]['alternative']>;

/**
 * Asks the questions that the service wants answered apart from the plan. `--yes` answers them too.
 * @returns what the user wants instead of the plan; null if they accept it
 */
export const askQuestions = async (
  session: Session,
  { questions }: Pick<Plan, 'questions'>,
): Promise<Alternative | null> => {
  const { flags, terminal } = session;
  for (const { text, alternative } of questions) {
    if (!alternative || flags.yes || !terminal.canAsk) {
      await session.confirm(text);
      continue;
    }
    const key = alternative.text.charAt(0);
    const answer = (await terminal.ask(`${text} [y/N, ${key} to ${alternative.text}]`)).toLowerCase();
    if (answer === key) return alternative;
    if (!/^y(es)?$/.test(answer)) throw new Stop(EXIT.no, 'declined', 'Stopped.');
  }
  return null;
};
