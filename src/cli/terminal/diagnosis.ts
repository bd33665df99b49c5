import type { Action, Diagnosis } from '../../../client/umpire.ts';
import { indented } from './text.ts';

/** The command has a line of its own, so that it can be copied whole. */
const actionText = ({ command, hosts }: Action): string =>
  `${hosts.length === 0 ? 'Run' : `Run as root on ${hosts.join(' and on ')}`}:\n${indented(command)}`;

export const diagnosisText = ({ what, meaning, next, action }: Diagnosis): string =>
  [`${what} ${meaning}`, `What to do: ${next}`, ...(action ? [actionText(action)] : [])].join('\n');
