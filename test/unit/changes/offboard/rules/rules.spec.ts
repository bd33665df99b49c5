import { describe, expect, it } from 'vitest';
import { isAlreadyRemoved } from '../../../../../src/changes/kinds/offboard/rules/rules.ts';
import { healthy } from '../../onboard/rules/situations.ts';
import { onboarded } from './situations.ts';

describe('a device counts as removed by another tool', () => {
  it('only if every node was seen without it (invariant 1)', () => {
    const { nodes } = healthy();
    expect(isAlreadyRemoved(onboarded())).toBe(false);
    expect(isAlreadyRemoved({ ...onboarded(), nodes })).toBe(true);
    expect(isAlreadyRemoved({ ...onboarded({ dead: [2] }), nodes: nodes.slice(0, 1) })).toBe(false);
  });
});
