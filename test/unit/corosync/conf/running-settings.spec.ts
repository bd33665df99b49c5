import { describe, expect, it } from 'vitest';
import { cmapOf } from '../../../../src/corosync/conf/cmap.ts';
import { parse } from '../../../../src/corosync/conf/parse.ts';
import { unloadedEdits } from '../../../../src/corosync/conf/running-settings.ts';
import type { CorosyncConf } from '../../../../src/corosync/conf/tree.ts';
import { configText } from '../../changes/onboard/rules/situations.ts';

const LOADED = configText(2).replace('  two_node: 1\n', '  device {\n    model: net\n  }\n');

const confOf = (text: string): CorosyncConf => {
  const conf = parse(text);
  return conf.ok ? conf.value : expect.fail(text);
};

/** For a job that only raises the version of a file with this line. @param more what else corosync's map has */
const editsWith = (section: string, line: string, more: Record<string, string> = {}): string[] => {
  const file = LOADED.replace(`${section} {\n`, `$&${line}\n`);
  const loaded = [...cmapOf(confOf(LOADED))].map(([key, { text }]) => [key, text] as const);
  const after = confOf(file.replace('config_version: 7', 'config_version: 8'));
  return unloadedEdits(confOf(file), after, new Map([...loaded, ...Object.entries(more)]));
};

describe('what a reload would apply besides the change of a job (invariant 53)', () => {
  it.each([
    ['totem', 'token: 5000', {}, 'totem.token'],
    ['totem', '', { 'totem.token': '5000' }, 'totem.token'],
    ['totem', 'interface {\nlinknumber: 1\nknet_link_priority: 5\n}', {}, 'totem.interface.1.knet_link_priority'],
    ['totem', '', { 'totem.key': 'hidden' }, 'totem.key'],
    ['quorum', 'two_node: 1', {}, 'quorum.two_node'],
    ['device', 'timeout: 2000', {}, 'quorum.device.timeout'],
  ])('includes %s: %j, while the map has %j', (section, line, more, key) => {
    expect(editsWith(section, line, more)).toEqual([key]);
  });

  it.each([
    ['totem', 'token: 05000', { 'totem.token': '5000' }],
    ['totem', 'netmtu: 1400\nip_version: ipv4', {}],
    ['totem', 'interface {\nringnumber: 0\nttl: 1\n}', { 'totem.interface.ringnumber': '0' }],
    ['totem', 'keyfile: /etc/schl\xc3\xbcssel', { 'totem.keyfile': '/etc/schlüssel' }],
    ['totem', 'key: c2VjcmV0', { 'totem.key': 'hidden' }],
    ['quorum', '', { 'quorum.two_node': '0', 'quorum.cancel_wait_for_all': '0' }],
    ['device', '', { 'quorum.device.net.port': '5404', 'quorum.device.votes': '1' }],
  ])('leaves out %s: %j, while the map has %j', (section, line, more) => {
    expect(editsWith(section, line, more)).toEqual([]);
  });
});
