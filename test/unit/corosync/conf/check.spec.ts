import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { deviceObstacles } from '../../../../src/corosync/conf/check.ts';
import { addDevice } from '../../../../src/corosync/conf/edit.ts';
import type { NetDevice } from '../../../../src/corosync/conf/net-device.ts';
import { readConf } from '../../../../src/corosync/conf/read.ts';
import type { CorosyncConf } from '../../../../src/corosync/conf/tree.ts';
import { clusterText, ffsplit, lms } from './clusters.ts';
import { clusterFile } from './generated-files.ts';
import { parsed, realFile, valueOf } from './real-files.ts';
import { hasSettingsOf } from '../../../../src/corosync/conf/converge.ts';

const codes = (text: string, intent: Parameters<typeof deviceObstacles>[1] = {}) =>
  deviceObstacles(parsed(text), intent).map(({ code }) => code);

describe('obstacles to adding a quorum device (invariant 13)', () => {
  it('finds none in a plain cluster, with or without two_node', () => {
    expect(codes(clusterText())).toEqual([]);
    expect(codes(clusterText({ quorum: ['two_node: 1', 'wait_for_all: 1'] }))).toEqual([]);
    expect(codes(clusterText({ votes: 1, nodes: 3 }), { algorithm: 'lms' })).toEqual([]);
  });

  it('finds none in the files of Proxmox VE and pcs', () => {
    expect(codes(realFile('pve-2-nodes.conf'), { algorithm: 'ffsplit' })).toEqual([]);
    expect(codes(realFile('pve-3-nodes.conf'), { algorithm: 'lms' })).toEqual([]);
    expect(codes(realFile('pcs-2-nodes.conf'), { algorithm: 'ffsplit' })).toEqual([]);
    expect(codes(realFile('multi-link-4-nodes.conf'), { algorithm: 'ffsplit' })).toEqual([]);
  });

  it('finds none in any generated cluster with an even number of nodes', async () => {
    await fc.assert(
      fc.property(clusterFile, (text) => {
        expect(codes(text, { algorithm: 'ffsplit' })).toEqual([]);
      }),
    );
  });

  it.each([
    ['device_already_there', ['device {', 'model: net', 'net {', 'host: a', '}', '}']],
    ['device_already_there', ['device {', '}']],
    ['auto_tie_breaker_set', ['auto_tie_breaker: 1']],
    ['last_man_standing_set', ['last_man_standing: 1']],
    ['allow_downscale_set', ['allow_downscale: 1']],
    ['expected_votes_tracking_set', ['expected_votes_tracking: 1']],
    ['expected_votes_set', ['expected_votes: 4']],
    ['provider_not_votequorum', ['provider: corosync_quorum_ykd']],
  ])('refuses %s', (code, quorum) => {
    expect(codes(clusterText({ quorum }))).toEqual([code]);
  });

  it.each(['auto_tie_breaker', 'last_man_standing', 'allow_downscale'])(
    'allows %s set to 0, which votequorum treats as off',
    (key) => {
      expect(codes(clusterText({ quorum: [`${key}: 0`] }))).toEqual([]);
      expect(codes(clusterText({ quorum: [`${key}: 1`, `${key}: 0`] }))).toEqual([]);
      expect(codes(clusterText({ quorum: [`${key}: 0`, `${key}: 1`] }))).toEqual([`${key}_set`]);
    },
  );

  it('refuses a node that does not have exactly one vote', () => {
    expect(codes(clusterText({ votes: 2 }))).toEqual(['node_votes_not_one']);
    expect(codes(clusterText({ votes: 0 }))).toEqual(['node_votes_not_one']);
  });

  it('refuses ffsplit for an odd number of nodes, but allows lms', () => {
    expect(codes(clusterText({ nodes: 3 }), { algorithm: 'ffsplit' })).toEqual(['ffsplit_with_odd_node_count']);
    expect(codes(clusterText({ nodes: 3 }), { algorithm: 'lms' })).toEqual([]);
    expect(codes(clusterText({ nodes: 3 }))).toEqual([]);
    expect(codes(clusterText({ nodes: 1 }))).toEqual(['too_few_nodes']);
  });

  it('reports everything that the file lacks at once', () => {
    expect(codes('totem {\ntoken: 1\n}\n')).toEqual([
      'cluster_name_missing',
      'nodelist_missing',
      'quorum_section_missing',
    ]);
    expect(
      codes(clusterText({ quorum: ['auto_tie_breaker: 1', 'last_man_standing: 1', 'expected_votes: 4'], votes: 4 })),
    ).toEqual(['auto_tie_breaker_set', 'last_man_standing_set', 'expected_votes_set', 'node_votes_not_one']);
  });

  it('detects a device written as a dotted path', () => {
    expect(codes(clusterText({ end: 'quorum.device {\n}\n' }))).toEqual(['device_already_there']);
    expect(codes(clusterText({ end: 'quorum.device.model: net\n' }))).toEqual([
      'device_host_missing',
      'device_already_there',
    ]);
  });

  it.each([0, 1, 2, 3])('allows expected_votes: %i for two nodes, because it does not raise the quorum', (votes) => {
    expect(codes(clusterText({ quorum: ['expected_votes: 9', `expected_votes: ${votes}`] }))).toEqual([]);
  });

  it.each(['pcs-0.11', 'crmsh-4.4'])('finds none in what %s writes, except for its own device', (tool) => {
    expect(codes(realFile(`${tool}.conf`))).toEqual([]);
    expect(codes(realFile(`${tool}-with-device.conf`))).toEqual(['device_already_there']);
  });

  it('says what was seen, what to do, and where the rule comes from', () => {
    const [finding] = deviceObstacles(parsed(clusterText({ quorum: ['auto_tie_breaker: 1'] })));
    expect(finding).toMatchObject({
      severity: 'error',
      subject: 'quorum.auto_tie_breaker',
      params: { source: 'votequorum.c:votequorum_readconfig' },
    });
    expect(finding?.message).toMatch(/cannot be used together with a quorum device\. Remove auto_tie_breaker/);
  });
});

describe('a device that the service wrote', () => {
  const withOurs = (device = ffsplit()) => valueOf(addDevice(parsed(clusterText()), device)).conf;
  const matches = (conf: CorosyncConf, ours: NetDevice): boolean | null => {
    const { device } = valueOf(readConf(conf)).quorum;
    return device && hasSettingsOf(device, ours);
  };

  it('is recognised', () => {
    expect(matches(withOurs(), ffsplit())).toBe(true);
    expect(matches(withOurs(lms(5404)), lms(5404))).toBe(true);
  });

  it('is an obstacle to adding another, and does not match different settings', () => {
    const obstacle = expect.objectContaining({ code: 'device_already_there' });
    expect(deviceObstacles(withOurs())).toEqual([obstacle]);
    expect(matches(withOurs(), ffsplit(5404))).toBe(false);
    expect(matches(withOurs(), lms())).toBe(false);
  });

  it.each([
    ['tie_breaker: highest', true],
    ['connect_timeout: 5000', true],
    ['tls: on', false],
    ['port: 5404', false],
  ])('with "%s" added to it is still recognised: %s', (line, isOurs) => {
    const quorum = ['device {', 'model: net', 'votes: 1', 'net {', 'host: 192.0.2.250', 'algorithm: ffsplit'];
    const own = clusterText({ quorum: [...quorum, 'tls: required', '}', '}'] });
    const touched = clusterText({ quorum: [...quorum, 'tls: required', line, '}', '}'] });
    expect(matches(parsed(own), ffsplit())).toBe(true);
    expect(matches(parsed(touched), ffsplit())).toBe(isOurs);
  });
});
