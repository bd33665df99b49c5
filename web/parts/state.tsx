import type { ComponentChildren } from 'preact';
import { STATES, type StateName } from '../words/terms.ts';

/** A state is a shape, a word and a colour, so nothing is lost in black and white. */
export const State = ({ is, children }: { is: StateName; children?: ComponentChildren }) => {
  const [tone, word] = STATES[is];
  return <span class={`state ${tone}`}>{children ?? word}</span>;
};
