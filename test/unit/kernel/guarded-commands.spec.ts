import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import {
  DISABLE_CLONE,
  onFormerNode,
  onHostOfTunnel,
  unlessConnected,
  unlessDeviceIsNeeded,
  unlessQnetdIsNeeded,
} from '../../../src/kernel/guarded-commands.ts';
import type { Recording, ToolName } from '../../fixtures/tools/recording.ts';

const WORK = 'echo done';

/** What a tool printed on the first host of a recorded state that has it. */
const recorded = (state: string, tool: ToolName): string => {
  const file = new URL(`../../fixtures/tools/${state}/recording.json`, import.meta.url);
  const { hosts } = JSON.parse(readFileSync(file, 'utf8')) as Recording;
  return Object.values(hosts).flatMap(({ outputs }) => outputs[tool]?.stdout ?? [])[0] ?? expect.fail('not recorded');
};

/** Pastes a command into a shell in which each tool that it asks prints this. A refusal must say so, and leave the shell open. */
const runs = (command: string, printed: string): boolean => {
  const script = `tool() { printf '%s' "$PRINTED"; }; alias corosync-quorumtool=tool timeout=tool ss=tool\n${command}\necho "$?"`;
  const { stdout, stderr } = spawnSync('sh', ['-c', script], {
    env: { ...process.env, PRINTED: printed },
    encoding: 'utf8',
  });
  if (stdout === 'done\n0\n') return true;
  expect([stdout, stderr]).toEqual(['1\n', expect.stringContaining('Nothing was changed')]);
  return false;
};

describe('a printed command (invariant 40)', () => {
  it.each([
    ['two-nodes-healthy', true],
    ['node-dead', false],
    ['four-nodes-two-dead', false],
    ['three-nodes-lms-healthy', true],
    ['three-nodes-lms-one-left', false],
    ['qnetd-stopped-and-node-dead', true],
  ])('restarts a device or a qnetd only if no quorum depends on it: %s', (state, isAllowed) => {
    expect(runs(unlessDeviceIsNeeded(WORK), recorded(state, 'quorumtool'))).toBe(isAllowed);
    expect(runs(unlessQnetdIsNeeded('/run/qnetd.sock', WORK), recorded(state, 'qnetdList'))).toBe(isAllowed);
  });

  it('for a former node runs neither on a host with quorum nor on another machine', () => {
    const alone = recorded('qnetd-stopped-and-node-dead', 'quorumtool');
    expect(runs(onFormerNode(null, WORK), '')).toBe(true);
    expect(runs(onFormerNode(null, WORK), alone)).toBe(true);
    expect(runs(onFormerNode(null, WORK), recorded('node-dead', 'quorumtool'))).toBe(false);
    expect(runs(onFormerNode('0'.repeat(32), WORK), alone)).toBe(false);
  });

  it('for a tunnel does not run on a host without it', () => {
    expect(runs(onHostOfTunnel('01a2b31b', WORK), '')).toBe(false);
  });

  it.each([
    ['two-nodes-healthy', false],
    ['node-dead', false],
    ['qnetd-stopped-and-node-dead', true],
  ])('for a clone runs only on a host that is alone and has no quorum: %s', (state, isAllowed) => {
    const harmless = DISABLE_CLONE.replace(/else .*; fi$/, `else ${WORK}; fi`);
    const [withTunnel, without] = ['/', '/dev/null/missing'].map((path) =>
      harmless.replace('/etc/umpire-tunnel', path),
    );
    const printed = recorded(state, 'quorumtool');
    expect(runs(withTunnel ?? '', printed)).toBe(isAllowed);
    expect(runs(withTunnel ?? '', 'Nodes:            2\nQuorate:          No\n')).toBe(false);
    expect(runs(without ?? '', printed)).toBe(false);
  });

  it('stops only a qnetd without clients', () => {
    const connection = '0 0 10.77.0.2:5999 10.77.1.1:40000 users:(("corosync-qnetd",pid=412,fd=9))\n';
    expect(runs(unlessConnected(412, WORK), connection)).toBe(false);
    expect(runs(unlessConnected(41, WORK), connection)).toBe(true);
  });
});
