import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { nodeFacts } from '../../../../src/corosync/facts/node-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { NONCE, report, told } from './frames.ts';
import { ASKED_AT, recorded } from './recorded.ts';

const factsOf = (sections: Readonly<Record<string, ToolOutput>>) =>
  nodeFacts(readSections(report(sections), NONCE), ASKED_AT, 'node 1');

describe('the facts of a plain node', () => {
  const facts = nodeFacts(recorded('plain-node.txt'), ASKED_AT, 'duo-1');

  it('include its exact configuration and the running version', () => {
    expect(atob(facts.config ?? '')).toContain('  two_node: 1\n');
    expect(facts.runningVersion).toBe('2');
  });

  it('include its quorum view, and that no device is running', () => {
    expect(facts.quorum).toMatchObject({ kind: 'known', value: { quorate: true, totalVotes: 2, device: null } });
    expect(facts.device).toMatchObject({ kind: 'down', finding: { subject: 'duo-1' } });
  });

  it('include no master copy and no conflicting files', () => {
    expect(facts.pve).toBeNull();
    expect(facts.files).toEqual([]);
  });
});

describe('the facts of a node of Proxmox VE', () => {
  it('include a writable master copy that equals the local file', () => {
    const facts = nodeFacts(recorded('pve-node.txt'), ASKED_AT, 'pve-2');
    expect(facts.pve).toEqual({ config: facts.config, writable: true, isStopped: false });
    expect(facts.config).not.toBeNull();
  });

  it('mark the master copy read-only if the node says so or the output is truncated', () => {
    const pveConfig = told('YQ==');
    expect(factsOf({ pveConfig, pveWritable: { exitCode: 1, stdout: '', stderr: '' } }).pve?.writable).toBe(false);
    expect(factsOf({ pveConfig }).pve?.writable).toBe(false);
  });
});

describe('the facts of a node whose corosync is stopped', () => {
  const facts = nodeFacts(recorded('stopped-node.txt'), ASKED_AT, 'duo-2');

  it('show it as down, with its file but no running version', () => {
    expect(facts.quorum).toMatchObject({ kind: 'down', finding: { subject: 'duo-2' } });
    expect(facts.runningVersion).toBeNull();
    expect(facts.config).not.toBeNull();
    expect(facts.units.get('corosync.service')?.active).toBe('inactive');
  });
});

describe('the facts of a node', () => {
  it('are unknown, never healthy, if there is no output (invariant 21)', () => {
    const facts = factsOf({});
    expect(facts).toMatchObject({ config: null, runningVersion: null, pve: null });
    expect(facts.quorum.kind).toBe('unknown');
    expect(facts.device.kind).toBe('unknown');
  });

  it.each([
    ['totem.config_version (u64) = 18446744073709551615', '18446744073709551615'],
    ['totem.config_version (str) = 7', '7'],
    ['totem.config_version (u64) = ', null],
    ['totem.config_version (u64) = 7\nmore', null],
    ['totem.config_version (u64) = 7\ntotem.cluster_name (str) = duo', '7'],
    ['totem.cluster_name (str) = duo\nnodelist.local_node_pos (u32) = 0', '0'],
    ['totem.config_version (u64) = x\ntotem.cluster_name (str) = duo', null],
    ['nodelist.local_node_pos (u32) = 0', null],
  ])('read the running version from %j', (text, version) => {
    expect(factsOf({ runningVersion: told(text) }).runningVersion).toBe(version);
  });

  it('have no configuration if it is not base64', () => {
    expect(factsOf({ config: told('a!b') }).config).toBeNull();
  });

  it('name each file that is in the way', () => {
    const files = '/etc/corosync/corosync.conf.new\n/etc/corosync/qdevice/net/nssdb\n';
    expect(factsOf({ files: told(files) }).files).toEqual(files.trim().split('\n'));
  });
});
