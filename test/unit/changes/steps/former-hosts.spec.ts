import { describe, expect, it } from 'vitest';
import { needsOf, needsOfOthers, standbyInUse } from '../../../../src/changes/steps/former-hosts/rules/needs.ts';
import { isNeeded, withNewHost, type Dependency } from '../../../../src/inventory/arbiters/rules/dependency.ts';

const OLD = '192.0.2.9';

const dependency = (kind: Dependency['kind'], instanceId = 'shared'): Dependency => ({
  id: kind,
  kind,
  instanceId,
  address: OLD,
  hostKey: null,
  unit: 'corosync-qnetd.service',
  certificateId: null,
});

describe('a qnetd on a former host', () => {
  it('is needed by a cluster that was left behind there, or whose move was given up', () => {
    const kinds = ['left-behind', 'unfinished-move', 'taken-over'] as const;
    expect(kinds.map((kind) => isNeeded(dependency(kind)))).toEqual([true, true, false]);
  });

  it('keeps its host from being used as a standby while a single cluster needs it', () => {
    const needs = [{ cluster: { id: 'c1', name: 'duo' }, dependency: dependency('left-behind') }];
    const refusal = [{ code: 'standby_in_use', severity: 'error', params: { clusterIds: ['c1'] } }];
    expect(standbyInUse('south', needsOf(needs, 'shared'))).toMatchObject(refusal);
    expect(standbyInUse('south', needsOfOthers(needs, [{ id: 'own' }]))).toMatchObject(refusal);
    expect(standbyInUse('south', [...needsOf(needs, 'own'), ...needsOfOthers(needs, [{ id: 'shared' }])])).toEqual([]);
  });

  it('must never vote again once another host has taken its address (invariant 26)', () => {
    const kindsAfter = (newAddress: string, isReturn: boolean) =>
      withNewHost([dependency('left-behind')], 'shared', {
        old: { address: '192.0.2.2', hostKey: null },
        newAddress,
        isReturn,
      }).map(({ kind }) => kind);
    expect(kindsAfter(OLD, false)).toEqual(['taken-over']);
    expect(kindsAfter(OLD, true)).toEqual([]);
    expect(kindsAfter('192.0.2.3', false)).toEqual(['left-behind']);
  });
});
