import { describe, expect, it } from 'vitest';
import { assessCluster } from '../../../src/diagnosis/rules/assess-cluster.ts';
import type { ClusterFacts } from '../../../src/diagnosis/rules/cluster-facts.ts';
import { diagnosisOf } from '../../../src/diagnosis/rules/diagnosis.ts';
import type { Params } from '../../../src/kernel/finding.ts';
import type { VoteFinding, VoteFindingCode } from '../../../src/votes/rules/vote-finding.ts';
import { DUO } from './duo.ts';

const ONE = '10.77.1.1';
const TWO = '10.77.1.2';

const found = (code: VoteFindingCode, subject: string, params: Params = {}): VoteFinding => ({
  code,
  severity: 'error',
  subject,
  message: 'As recorded in the lab.',
  params,
});

const factsWith = (findings: VoteFinding[]): ClusterFacts => ({
  ...DUO,
  nodes: [ONE, TWO].map((subject, index) => ({ subject, name: `duo-${index + 1}`, isRefused: false, login: null })),
  qnetd: { port: 5410, unit: 'umpire-qnetd@5410.service' },
  vote: { state: 'at-risk', presence: 'degraded', arbiterVote: 'ack', findings },
});

const assess = (...findings: VoteFinding[]) => assessCluster(factsWith(findings));

const diagnose = (...findings: VoteFinding[]) => {
  const assessment = assess(...findings);
  return assessment && diagnosisOf(assessment, 'provider');
};

describe('the diagnosis of findings from real daemons', () => {
  const hangs = found('node_unreadable', TWO, { reason: 'corosync_hung' });
  const disconnected = (address: string, params: Params = {}): VoteFinding =>
    found('device_not_connected', address, { state: 'connecting', ...params });

  it('does not call a node down if only its corosync hangs', () => {
    expect(diagnose(hangs, found('node_offline', TWO), found('client_absent', TWO))).toMatchObject({
      what: 'Corosync hangs on duo-2.',
      action: { hosts: ['duo-2'], command: expect.stringContaining('systemctl restart corosync') },
    });
  });

  it('warns against switching a node on before it calls that node down', () => {
    expect(diagnose(found('node_offline', TWO), found('node_runs_alone', ONE))).toMatchObject({
      what: 'duo-1 runs alone: somebody gave it quorum with umpire-alone. duo-2 is down.',
      next: expect.stringContaining('switched off until the network between the nodes works'),
    });
  });

  it('offers a reload against votes that were set by hand only while all nodes are online', () => {
    const byHand = found('votes_set_by_hand', ONE);
    expect(diagnose(byHand)?.action).toMatchObject({ hosts: ['duo-1'], command: 'corosync-cfgtool -R' });
    expect(diagnose(byHand, found('node_offline', TWO))).toMatchObject({ cause: 'votes_set_by_hand', action: null });
  });

  it('offers a job for a stopped device, and the command for root only where Umpire does not get through', () => {
    const stopped = found('qdevice_down', TWO);
    const unreachable = (node: string) => found('node_unreachable', node, { reason: 'ssh_connect_timeout' });
    const job = { command: 'umpire start-device Acme/duo', hosts: [] };
    expect(diagnose(stopped)?.action).toMatchObject(job);
    expect(diagnose(stopped, unreachable(ONE))?.action).toMatchObject(job);
    expect(diagnose(stopped, unreachable(TWO))?.action).toMatchObject({
      command: 'systemctl enable --now corosync-qdevice',
      hosts: ['duo-2'],
    });
  });

  it('does not blame a frozen job for a cluster that has not been read since Umpire started', () => {
    const frozen = { ...factsWith([]), job: { id: 'j1', isFrozen: true, isOnCluster: true, finding: null } };
    expect(assessCluster(frozen)).toMatchObject({ key: 'job:j1', meaning: 'still_quorate' });
    const unread = { ...frozen, vote: { ...frozen.vote, state: 'unknown', presence: 'unknown' } } as const;
    expect(assessCluster(unread)).toMatchObject({ key: 'checks', causes: [{ code: 'not_read_yet' }] });
  });

  it('kills no corosync that the other nodes still hear', () => {
    expect(diagnose(hangs)).toMatchObject({ cause: 'node_unreadable', action: null });
  });

  it('offers to start sshd where the connection is refused', () => {
    expect(diagnose(found('node_unreachable', ONE, { reason: 'ssh_connection_refused' }))).toMatchObject({
      what: 'duo-1 refuses SSH connections.',
      action: { hosts: ['duo-1'], command: 'systemctl start ssh' },
    });
  });

  it('says that only the tunnel is gone if the arbiter sees the node, and never that it is down for that', () => {
    const uncalled = found('node_unreachable', TWO, { reason: 'tunnel_absent' });
    expect(diagnose(uncalled)).toMatchObject({
      key: 'access:c1',
      what: 'The tunnel of duo-2 is not connected, but the arbiter still sees the node.',
      action: { hosts: ['duo-2'], command: expect.stringContaining('systemctl enable --now umpire-tunnel') },
    });
    expect(diagnose(uncalled, found('client_absent', TWO))).toMatchObject({
      what: 'Umpire cannot reach duo-2, because its tunnel is not connected.',
      next: expect.stringContaining('may still be running'),
    });
    expect(diagnose(uncalled, found('node_offline', TWO))).toMatchObject({ what: 'duo-2 is down.' });
  });

  it('takes no node for a new one only because its tunnel and its device are missing, as they are while it boots', () => {
    expect(
      diagnose(found('node_unreachable', TWO, { reason: 'tunnel_absent' }), found('client_absent', TWO)),
    ).toMatchObject({
      cause: 'tunnel_absent',
      action: { command: expect.stringMatching(/; else echo .*umpire invite --cluster Acme\/duo/) },
    });
  });

  it.each([
    ['unknown-key', { cause: 'tunnel_key_unknown', action: { command: 'umpire invite --cluster Acme/duo' } }],
    ['stalls', { cause: 'tunnel_stalls', next: expect.stringContaining('MSS clamping') }],
  ])('says what the tunnel server has seen of calls that fail with %s, and that site is not dark', (calls, named) => {
    const calling = (node: string) => found('node_unreachable', node, { reason: 'tunnel_absent', calls });
    expect(diagnose(calling(TWO))).toMatchObject({ ...named, culprits: ['duo-2'] });
    expect(diagnose(calling(ONE), calling(TWO), found('cluster_absent_at_arbiter', 'duo'))).toMatchObject(named);
  });

  it('names a full disk before the corosync that it has stopped', () => {
    const full = found('state_not_writable', TWO, { fault: 'disk_full', directory: '/var/lib/corosync' });
    expect(diagnose(found('corosync_down', TWO), full, found('node_offline', TWO))).toMatchObject({
      what: 'The disk is full on duo-2. Corosync is not running on duo-2.',
      next: expect.stringContaining('Make room'),
    });
  });

  it.each([
    ['read_only', 'node_disk_read_only', 'findmnt -T /srv/state'],
    ['no_inodes', 'node_disk_full', '--inodes'],
    ['missing', 'state_directory_unusable', 'mkdir -p /srv/state'],
  ])('names a state directory with the fault %s while corosync runs', (fault, cause, command) => {
    expect(diagnose(found('state_not_writable', TWO, { fault, directory: '/srv/state' }))).toMatchObject({
      cause,
      action: { hosts: ['duo-2'], command: expect.stringContaining(command) },
    });
  });

  it('quotes the error of a qnetd that fails to start, and does not advise starting it', () => {
    expect(diagnose(found('qnetd_down', 'arbiter', { failure: 'NSS error (-8174)' }))).toMatchObject({
      cause: 'qnetd_stopped',
      reason: 'qnetd_fails',
      what: expect.stringContaining('NSS error (-8174)'),
      action: { command: expect.stringMatching(/^umpire prepare \S+ --customer Acme$/) },
    });
  });

  it.each(['name_not_resolved', 'handshake_stalls'])('names %s instead of a blocked port', (obstacle) => {
    expect(assess(disconnected(TWO, { obstacle }), found('client_absent', TWO))?.causes).toMatchObject([
      { code: obstacle, culprits: ['duo-2'] },
    ]);
  });

  it('kills no device that only waits for a name server', () => {
    const waiting = found('qdevice_unreadable', TWO, { reason: 'qdevice_hung', obstacle: 'name_not_resolved' });
    expect(assess(waiting, found('device_not_alive', TWO), found('client_absent', TWO))?.causes).toMatchObject([
      { code: 'name_not_resolved' },
    ]);
  });

  it('offers no invitation for a new member of a cluster that does not call in', () => {
    expect(diagnose(found('unexpected_member', 'duo'))).toMatchObject({
      action: { command: 'umpire reconcile Acme/duo' },
    });
  });

  it('blames the site for a blocked port only if no node gets through', () => {
    const absent = found('cluster_absent_at_arbiter', 'duo');
    expect(diagnose(absent, disconnected(ONE), disconnected(TWO))).toMatchObject({ key: 'site:k1' });
    expect(diagnose(disconnected(TWO), found('client_absent', TWO))).toMatchObject({ key: 'cluster:c1' });
  });

  it('names the port that the nodes dial, and a missing redirect only if it is that of this port', () => {
    const dialling = (port: number, isEnding: boolean | null) => {
      const facts = factsWith([ONE, TWO].map((node) => disconnected(node, { port, reason: 'connect_failed' })));
      const missingRedirect = isEnding === null ? null : { port: 444, sources: [], isEnding };
      return assessCluster({ ...facts, qnetd: { ...facts.qnetd, missingRedirect } })?.causes[0];
    };
    const command = 'umpire redirect fra-1 --customer Acme';
    expect(dialling(444, null)).toMatchObject({ code: 'port_blocked', detail: '444' });
    expect(dialling(5410, false)).toMatchObject({ code: 'port_blocked', detail: '5410' });
    expect(dialling(444, false)).toMatchObject({ code: 'redirect_missing', detail: '444', action: { command } });
    expect(dialling(444, true)?.action?.command).toBe(`${command} --off`);
  });

  it('says that the firewall drops a node only if the dropped packets are proven to be its own', () => {
    const drop = { command: 'umpire firewall --admit', offCommand: 'umpire firewall --off', addresses: ['192.0.2.7'] };
    const [proven, suspected] = [true, false].map((confirmed) =>
      diagnose(found('firewall_drops_node', 'duo', { ...drop, confirmed })),
    );
    expect(proven).toMatchObject({ cause: 'firewall_drops_nodes', action: { command: drop.command } });
    expect(suspected).toMatchObject({ cause: 'firewall_may_drop_nodes', action: { command: drop.offCommand } });
  });

  it('blames the site while its nodes time out one after another', () => {
    const silent = found('node_unreachable', TWO, { reason: 'ssh_command_timeout' });
    expect(diagnose(found('cluster_absent_at_arbiter', 'duo'), silent)).toMatchObject({ key: 'site:k1' });
  });

  it('offers a reconcile job for a certificate that Umpire did not install, because a rotation fails on it', () => {
    expect(diagnose(disconnected(TWO, { reason: 'handshake_failed' }))).toMatchObject({
      cause: 'certificate_refused',
      action: { command: 'umpire reconcile Acme/duo' },
    });
  });

  it('does not say that a device hangs if it answers, although it is not alive before its first attempt has ended', () => {
    const starting = [found('device_not_alive', TWO), disconnected(TWO), found('client_absent', TWO)];
    expect(diagnose(...starting)?.what).toBe('duo-2 is not connected to qnetd.');
    expect(diagnose(found('device_not_alive', TWO))).toMatchObject({ cause: 'views_differ', action: null });
    const silent = found('qdevice_unreadable', TWO, { reason: 'qdevice_hung' });
    expect(diagnose(found('device_not_alive', TWO), silent)).toMatchObject({ cause: 'device_hung' });
  });

  it.each([
    found('arbiter_unreadable', 'arbiter', { reason: 'ssh_connect_timeout' }),
    found('qnetd_down', 'arbiter'),
    found('cluster_absent_at_arbiter', 'duo'),
    found('client_absent', TWO),
  ])('does not mention a device that pauses between two attempts beside $code', (finding) => {
    const unreadable = (reason: string) => found('qdevice_unreadable', TWO, { reason });
    expect(assess(finding, unreadable('qdevice_hung'))).toEqual(assess(finding));
    expect(assess(finding, unreadable('qdevice_unreadable'))?.causes.at(-1)?.code).toBe('node_unreadable');
  });

  it('mentions a device that does not answer although it is connected', () => {
    const hung = found('qdevice_unreadable', TWO, { reason: 'qdevice_hung' });
    expect(diagnose(hung)).toMatchObject({ cause: 'node_unreadable' });
  });

  it('says the same of a refused device that pauses between two attempts, and so does not answer', () => {
    const rejected = { reason: 'handshake_failed' };
    const absent = found('client_absent', TWO);
    expect(assess(found('qdevice_unreadable', TWO, rejected), absent)).toEqual(
      assess(disconnected(TWO, rejected), absent),
    );
  });
});
