import { describe, expect, it } from 'vitest';
import { brokenStandby, testedOn } from '../../../../src/failover/rules/test-result.ts';
import { classifySuccession } from '../../../../src/failover/rules/succession.ts';
import type { Dependency } from '../../../../src/inventory/arbiters/rules/dependency.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { anyError } from '../../any-finding.ts';

describe('a new host, while a cluster is left behind at A and B serves', () => {
  const former = { address: 'A', hostKey: 'a', certificateId: 'a1' };
  const dependency: Dependency = { ...former, id: '1', kind: 'left-behind', instanceId: 'i', unit: '' };

  it.each([
    ['a third machine', 'C', 'c', false, []],
    ['B at another address', 'C', 'b', true, ['isSameHost']],
    ['B, reinstalled with its key', 'B', 'b', false, ['takesAddress']],
    ['A', 'A', 'a', true, ['isReturn']],
    ['a third machine at the address of A', 'A', 'c', false, ['takesAddress']],
    ['A at the address of B', 'B', 'a', true, ['takesAddress', 'inTheWay']],
  ])('may be %s', (_, address, hostKey, hasInstances, expected) => {
    const { inTheWay, ...kind } = classifySuccession({
      old: { address: 'B', hostKey: 'b' },
      next: { address, hostKey },
      isStandby: false,
      hasInstances,
      instances: [{ id: 'i', formerHosts: [{ ...former, kind: 'left', caIds: [] }] }],
      needs: [{ dependency }],
    });
    const facts = Object.entries({ ...kind, inTheWay: inTheWay.length > 0 });
    expect(facts.filter(([, holds]) => holds).map(([name]) => name)).toEqual(expected);
  });
});

describe('a standby is known to be broken', () => {
  it.each([
    ['if its last test failed', 'standby_port_closed', 's', true],
    ['not if it passed, however long ago', null, 's', false],
    ['not if no test could begin', 'ssh_connect_timeout', null, false],
    ['not if it has the address already', 'standby_has_address', 's', false],
    ['not if an earlier standby failed', 'standby_port_closed', 'other', false],
  ])('%s', (_, code, standbyId, isBroken) => {
    const result = { jobId: 'j', finding: code ? anyError(code, '', '') : null, at: instant(0) };
    const findings = brokenStandby({
      arbiter: 'north',
      standby: { id: 's', name: 'south' },
      instances: [{ id: 'i', customerId: null, port: 5403 }],
      tests: [{ ...result, instanceId: 'i', kind: 'sync-standby', tested: standbyId && testedOn(standbyId, '') }],
      ignore: false,
    });
    expect(findings.length > 0).toBe(isBroken);
  });
});
