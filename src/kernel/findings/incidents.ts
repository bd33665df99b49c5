import type { Declarations } from './declaration.ts';

export const INCIDENTS = {
  alert_ends_by_itself: {
    refusal: () => 'This alert ends by itself when its cause is gone.',
    remedy:
      'Only the check after a split brain is resolved by hand. To hear less of another incident, use `umpire mute`.',
  },
  split_brain_continues: {
    refusal: () => 'The split brain is not over: both sides still run, and do not see each other.',
    remedy:
      'Switch off the side that `umpire vote --findings` names, or repair the network between the nodes. Then check the guests.',
    see: ['how-to/incidents.md#split-brain'],
  },
} satisfies Declarations;
