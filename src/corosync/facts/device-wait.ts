import type { DeviceWait } from '../../kernel/findings/device-wait.ts';
import { answer, type Sections } from './sections.ts';

/** From `device_wait`, which is only asked if there is something to report. */
export const deviceWaitIn = (sections: Sections): DeviceWait | undefined => {
  const text = answer(sections, 'wait');
  if (text === null || text === 'given-up') return undefined;
  if (text === 'lone-node' || text === 'arbiter') return { waitsFor: text };
  // The file may have been read while it was written.
  return { waitsFor: 'nodes', minutesLeft: Number(/^nodes (\d)$/.exec(text)?.[1] ?? 5) };
};

/** Whether the node has stopped waiting for others that may have newer data, and these have not joined since. */
export const mayBeOutdated = (sections: Sections): boolean => answer(sections, 'wait') === 'given-up';
