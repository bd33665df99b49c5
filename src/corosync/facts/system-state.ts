import { answer, type Sections } from './sections.ts';

export type SystemState = 'starting' | 'stopping' | 'unknown';

/** Reads what look-node.sh prints of systemd. @returns undefined for a node that runs as usual */
export const systemStateIn = (sections: Sections): SystemState | undefined => {
  if (!sections.has('systemState')) return undefined;
  const state = answer(sections, 'systemState');
  if (state === 'initializing' || state === 'starting') return 'starting';
  return state === 'stopping' ? state : 'unknown';
};
