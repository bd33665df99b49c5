import { describe, expect, it } from 'vitest';
import { isAlreadyRemoved } from '../../../../../src/changes/kinds/offboard/rules/rules.ts';
import { configText, healthy } from '../../onboard/rules/situations.ts';
import { onboarded, onEach, type Break } from './situations.ts';

describe('a device counts as removed by another tool', () => {
  it('only if every node was seen without it (invariant 1)', () => {
    const { nodes } = healthy();
    expect(isAlreadyRemoved(onboarded())).toBe(false);
    expect(isAlreadyRemoved({ ...onboarded(), nodes })).toBe(true);
    expect(isAlreadyRemoved({ ...onboarded({ dead: [2] }), nodes: nodes.slice(0, 1) })).toBe(false);
  });

  const removed = { ...onboarded(), nodes: healthy().nodes };
  const editedOnly = onEach(() => ({ config: btoa(configText(2)), runningVersion: '7' }))(onboarded());

  it.each<[string, Break]>([
    ['it still votes, although the file has no device and the version that corosync runs', () => editedOnly],
    [
      'it still votes on one node',
      (all) => ({ ...all, nodes: [...all.nodes.slice(0, 1), ...editedOnly.nodes.slice(1)] }),
    ],
    ['one node runs another version than its file has', onEach(() => ({ runningVersion: '6' }), 2)],
    ['the file of one node cannot be read', onEach(() => ({ config: null }), 2)],
    ['there is no node to ask', (all) => ({ ...all, nodes: [] })],
    ['the cluster was never onboarded', (all) => ({ ...all, cluster: { ...all.cluster, onboarded: false } })],
  ])('never if %s', (_, change) => {
    expect(isAlreadyRemoved(change(removed))).toBe(false);
  });
});
