import { STATE_DIRECTORY, STATE_FAULTS, type StateFault } from '../../kernel/findings/state-directory.ts';
import { answer, type Sections } from './sections.ts';

/** It becomes part of commands, so it must need no quoting. */
const PLAIN_PATH = /^\/[\w./-]{1,200}$/;

/** From `state-directory.sh`. A restricted node may still run an older script, which reports a full disk as an obstacle. */
export const stateFaultIn = (sections: Sections): StateFault | undefined => {
  const [word, ...rest] = (answer(sections, 'stateFault') ?? answer(sections, 'obstacle') ?? '').split(' ');
  const fault = STATE_FAULTS.find((known) => known === word);
  const path = rest.join(' ');
  return fault && { fault, directory: PLAIN_PATH.test(path) ? path : STATE_DIRECTORY };
};
