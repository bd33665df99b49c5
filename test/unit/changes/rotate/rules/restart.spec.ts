import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { GlancedNode } from '../../../../../src/changes/rules/gates/step-gates.ts';
import { deviceFor, quorumOf } from '../../../../../src/votes/rules/arithmetic.ts';
import { restartFindings } from '../../../../../src/changes/steps/qnetd/rules/restart.ts';
import { anyError } from '../../../any-finding.ts';
import { known, world, type Condition } from '../../../votes/rules/worlds.ts';

const AWAY = { unreachable: anyError('ssh_unreachable', '10.77.1.9', 'Away.') };

/** The result of probing every node of a cluster in this condition. */
const looked = (condition: Condition): GlancedNode[] =>
  world(condition).nodes.map((view, index) => ({
    id: view.id,
    address: `10.77.1.${index + 1}`,
    found: 'quorum' in view ? { facts: { quorum: view.quorum, config: null, signs: [] } } : AWAY,
  }));

const codesOf = (condition: Condition): string[] =>
  restartFindings([{ name: 'office', nodes: looked(condition) }]).map(({ code }) => code);

describe('qnetd may be restarted with a connected cluster', () => {
  it.each<[string, Condition, readonly string[]]>([
    ['of two nodes, both up', { nodeCount: 2 }, []],
    ['of two nodes, one down: never', { nodeCount: 2, down: [2] }, ['restart_loses_quorum']],
    ['of three nodes with lms, all up', { nodeCount: 3 }, []],
    ['of three nodes with lms, one down: never', { nodeCount: 3, down: [1] }, ['restart_loses_quorum']],
    ['of four nodes, one down', { nodeCount: 4, down: [4] }, []],
    ['of four nodes, two down: never', { nodeCount: 4, down: [3, 4] }, ['restart_loses_quorum']],
    [
      'of two nodes cut off from each other: never',
      { nodeCount: 2, partitions: [[1], [2]] },
      ['restart_impact_unknown'],
    ],
    ['with no reachable node: never', { nodeCount: 2, down: [1, 2] }, ['restart_impact_unknown']],
    [
      'of four nodes cut into halves: never',
      {
        nodeCount: 4,
        partitions: [
          [1, 2],
          [3, 4],
        ],
      },
      ['restart_impact_unknown'],
    ],
    [
      'that is not quorate: never, since it may need qnetd to recover',
      { nodeCount: 2, down: [2], arbiter: 'down' },
      ['quorum_lost_already'],
    ],
  ])('%s (invariants 4, 5)', (_, condition, codes) => {
    expect(codesOf(condition)).toEqual(codes);
  });

  it('only if the online nodes have quorum on their own, for any node count (invariant 5)', async () => {
    const conditions = fc.integer({ min: 2, max: 8 }).chain((nodeCount) =>
      fc.record({
        nodeCount: fc.constant(nodeCount),
        down: fc.uniqueArray(fc.integer({ min: 1, max: nodeCount }), { maxLength: nodeCount - 1 }),
      }),
    );
    await fc.assert(
      fc.property(conditions, ({ nodeCount, down }) => {
        const needed = quorumOf(nodeCount + deviceFor(nodeCount).votes);
        expect(codesOf({ nodeCount, down }).length === 0).toBe(nodeCount - down.length >= needed);
      }),
    );
  });

  it('never if the cluster is unknown, and the refusal names it', () => {
    const [finding] = restartFindings([{ name: 'visitor', nodes: null }]);
    expect(finding).toMatchObject({ code: 'restart_impact_unknown', severity: 'error', subject: 'visitor' });
  });

  it('never if one node’s view cannot be read', () => {
    const [first, ...others] = looked({ nodeCount: 4 });
    const finding = anyError('quorum_unreadable', '', 'It printed what it never prints.');
    const nodes = [
      { ...first, address: '', found: { facts: { quorum: { kind: 'unknown', finding }, config: null, signs: [] } } },
    ];
    const findings = restartFindings([{ name: 'office', nodes: [...nodes, ...others] as GlancedNode[] }]);
    expect(findings.map(({ code }) => code)).toEqual(['restart_impact_unknown']);
  });

  it('judging by the lower number if total and members differ while a membership forms', () => {
    const nodes = looked({ nodeCount: 2 }).map((node) =>
      'facts' in node.found && node.found.facts.quorum.kind === 'known'
        ? {
            ...node,
            found: {
              facts: {
                ...node.found.facts,
                quorum: known({
                  ...node.found.facts.quorum.value,
                  members: node.found.facts.quorum.value.members.slice(0, 1),
                }),
              },
            },
          }
        : node,
    );
    expect(restartFindings([{ name: 'office', nodes }]).map(({ code }) => code)).toEqual(['restart_loses_quorum']);
  });

  it('and only the clusters that block it are reported', () => {
    const findings = restartFindings([
      { name: 'whole', nodes: looked({ nodeCount: 2 }) },
      { name: 'half', nodes: looked({ nodeCount: 2, down: [1] }) },
      { name: 'visitor', nodes: null },
    ]);
    expect(findings.map(({ subject }) => subject)).toEqual(['half', 'visitor']);
    expect(findings[0]?.message).toMatch(/Bring its nodes back first/);
  });
});
