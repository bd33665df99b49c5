import { describe, expect, it } from 'vitest';
import { decideOnboarding } from '../../../../../src/changes/kinds/onboard/rules/decide.ts';
import { gateFindings } from '../../../../../src/changes/rules/gates/gates.ts';
import { hardwareIdsOf } from '../../../../../src/corosync/facts/guests.ts';
import { quorumtool } from '../../../../../src/corosync/tools/quorumtool.ts';
import {
  configText,
  healthy,
  ofCluster,
  onArbiter,
  onNode,
  onNodes,
  withConfig,
  type Break,
} from '../../onboard/rules/situations.ts';

const broken = (...breaks: readonly Break[]) => breaks.reduce((situation, change) => change(situation), healthy());
const errors = (...breaks: readonly Break[]) =>
  decideOnboarding(broken(...breaks)).findings.filter(({ severity }) => severity === 'error');
const typed = (from: string | RegExp, to: string): Break =>
  withConfig((text) => Buffer.from(text.replace(from, to)).toString('latin1'));
const printing = (stdout: string, stderr = '') => ({ quorum: quorumtool.parse({ exitCode: 1, stdout, stderr }, '') });
const saying = (words: string) => ({ message: expect.stringContaining(words) });

describe('a mistake in corosync.conf', () => {
  it.each([
    ['10.77.1.1', '10.77.1.1   # main office', 11, 'a line of its own'],
    ['10.77.1.1', '10.77.1.1 // main office', 11, 'a line of its own'],
    ['10.77.1.1', '10.77.1.1/24', 11, 'one host name or IP address'],
    ['10.77.1.1', '10.77.1.1\u200b', 11, 'U+200B'],
    ['office', 'office # see wiki', 4, 'a line of its own'],
    ['office', '"office"', 4, 'quotation marks'],
    ['version: 2', 'transport: knet # default', 3, 'a line of its own'],
    ['votequorum', 'votequorum;', 20, 'semicolon'],
    ['two_node: 1', 'two_node: 1 # two nodes', 21, 'a line of its own'],
    ['two_node: 1', 'two_node: 1;', 21, 'semicolon'],
    ['two_node: 1', 'two_node: yes', 21, 'Write 1 for on'],
    ['two_node: 1', '; two_node: 1', 21, 'begin with "#"'],
    ['quorum {', 'quorum { # votes', 19, 'a line of its own'],
    ['quorum {', 'quorum\n{', 19, 'on the same line'],
    ['    ring0', '\u00a0\u00a0ring0', 11, 'no-break space'],
    ['  node {', '\u00a0 node {', 9, 'no-break space'],
    [' office', '\u00a0office', 4, 'no-break space'],
    ['#', '\ufeff#', 1, 'byte order mark'],
    [/^#.*\n/, '\ufeff', 1, 'byte order mark'],
    [/\n/g, '\r'.repeat(20), 1, 'Unix line ends'],
    ['nodeid: 2', 'nodeid: 5', 14, 'Write "nodeid: 2"'],
  ])('is the only finding, with its line and cause: %s as %j', (from, to, line, cause) => {
    const found = errors(typed(from, to));
    expect(found).toMatchObject([{ ...saying(cause), params: { line } }]);
    expect(found).toMatchObject([saying(`Line ${line} `)]);
  });

  it('is not looked for in an empty file', () => {
    expect(errors(withConfig(() => ''))).toMatchObject([saying('is empty')]);
  });

  it('is found on any node, and replaces the findings about the corosync that it keeps from starting', () => {
    const config = btoa(configText(2).replace('two_node: 1', 'two_node: yes'));
    const down = { config, units: new Map(), runningVersion: null, ...printing('', 'Cannot initialize CMAP service') };
    expect(errors(onNode(2, down))).toMatchObject([{ code: 'value_not_allowed', ...saying('on 10.77.1.2') }]);
  });

  it('is found in the id of a node that is listed by name', () => {
    const running = onNode(2, { runningNodes: [{ address: 'beta', nodeId: 5, isLocal: true }] });
    const found = errors(typed('10.77.1.2', 'beta'), typed('nodeid: 2', 'nodeid: 5'), running);
    expect(found).toMatchObject([{ code: 'node_id_differs', params: { running: 2, configured: 5 } }]);
  });
});

describe('a corosync that cannot have a device', () => {
  const withoutVotes = printing('', 'Unable to start votequorum status tracking: CS_ERR_BAD_HANDLE\n');

  it.each([
    [/quorum \{[^}]*\}/, 'quorum_section_missing'],
    [/provider.*/, 'provider_not_votequorum'],
  ])('is explained once by its file without %s', (missing, code) => {
    expect(errors(typed(missing, ''), onNodes(withoutVotes))).toMatchObject([{ code }]);
  });

  it('needs a restart once its file has a provider', () => {
    expect(errors(onNode(1, withoutVotes))).toMatchObject([saying('a reload is not enough')]);
  });

  it('is recognised as too old by its ring id', () => {
    const old = printing('Quorum provider:  corosync_votequorum\nRing ID:          2004\n');
    expect(errors(onNode(1, old))).toMatchObject([saying('older than 2.4')]);
  });
});

describe('an arbiter that is a guest of the cluster', () => {
  const uuid = '5b1c7a52-93e4-4f0a-8d21-0c6f3e9ab7d4';
  const stdout = `00:00:00:00:00:00\n${uuid.toUpperCase()}\n`;
  const arbiter = onArbiter({
    hardwareIds: hardwareIdsOf(new Map([['hardware', { exitCode: 1, stdout, stderr: '' }]])),
  });
  const guest = (id: string) => onNodes({ guests: [{ name: 'VM 100 on pve2', node: 'pve2', hardwareIds: [id] }] });
  const deviceAt = (host: string) => typed('two_node: 1', `device {\nmodel: net\nnet {\nhost: ${host}\n}\n}`);
  const severities = (...breaks: readonly Break[]) =>
    gateFindings(broken(arbiter, ...breaks), undefined, false).map(({ severity }) => severity);

  it('is an error until the cluster depends on it, and then a warning', () => {
    expect(severities(guest(uuid))).toEqual(['error']);
    expect(severities(guest(uuid), deviceAt('192.0.2.9'))).toEqual(['error']);
    expect(severities(guest(uuid), deviceAt('10.77.0.2'))).toEqual(['warning']);
    expect(severities(guest(uuid), ofCluster({ onboarded: true }))).toEqual(['warning']);
  });

  it.each(['bc:24:11:00:00:07', '00:00:00:00:00:00'])('is not mistaken for a guest with %s', (id) => {
    expect(severities(guest(id))).toEqual([]);
  });
});
