import { describe, expect, it } from 'vitest';
import { ARBITER_CHECKS } from '../../../../src/conformance/rules/arbiter-checks.ts';
import { isUnreached, runChecks } from '../../../../src/conformance/rules/check.ts';
import { INSTANCE_CHECKS } from '../../../../src/conformance/rules/instance-checks.ts';
import { CLUSTER_CHECKS } from '../../../../src/conformance/rules/cluster-checks.ts';
import { NODE_CHECKS } from '../../../../src/conformance/rules/node-checks.ts';
import { DAY_MS, plus, SECOND_MS } from '../../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { anyError } from '../../any-finding.ts';
import {
  arbiterSeen,
  certificate,
  cmdline,
  configWith,
  instanceSeen,
  NODES,
  nodeSeen,
  NOW,
  ofArbiter,
  ofCluster,
  ofInstance,
  ofNode,
  rules,
  rulesetOf,
  output,
  unmet,
} from './seen.ts';

const FAILS: ToolOutput = { exitCode: 1, stdout: '', stderr: 'no' };
const qnetd = (...options: string[]) => cmdline('/usr/bin/corosync-qnetd', '-f', ...options);
const BLOB = `AAAAC3NzaC1lZDI1NTE5${'A'.repeat(48)}`;
const keyFile = (comment: string, options = ''): ToolOutput =>
  output(`file root /root/.ssh/authorized_keys\nkey ${options}ssh-ed25519 ${BLOB} ${comment}\nend`);

const sbdWithDisk = (header: string, settings = '') => ({
  sbd: output(`ActiveState=active\nSettings=${btoa(`SBD_DEVICE=/dev/sdb\n${settings}`)}\n${header}\n`),
});

describe('a qnetd instance', () => {
  it('meets every check right after its preparation', () => {
    expect(unmet(ofInstance(instanceSeen()))).toEqual([]);
  });

  it.each<[string, string, ToolOutput]>([
    ['no -s', 'failed', qnetd()],
    ['-s on', 'failed', qnetd('-s', 'on')],
    ['-s req that is taken back', 'failed', qnetd('-s', 'req', '-soff')],
    ['-s required, which qnetd does not know', 'failed', qnetd('-s', 'required')],
    ['the process of another program', 'unknown', cmdline('/bin/sh', '-s', 'req')],
    ['an option that qnetd does not have', 'unknown', qnetd('--tls=req', '-s', 'req')],
    [
      'arguments that were cut off',
      'unknown',
      output(Buffer.from('/usr/bin/corosync-qnetd\0-s\0req').toString('base64')),
    ],
    ['arguments that were not read', 'unknown', FAILS],
  ])('tls_demanded checks the running process: %s is %s', (_, result, args) => {
    const found = ofInstance(instanceSeen({ arguments: args })).find(({ code }) => code === 'tls_demanded');
    expect(found?.result).toBe(result);
    expect(found?.mend === null).toBe(result !== 'failed');
  });

  it.each([[['-sreq']], [['-fs', 'req']], [['-s', 'on', '-s', 'req']], [['-p', '5403', '-S', 'a=b', '-s', 'req']]])(
    'tls_demanded reads %s as getopt does',
    (options) => {
      expect(unmet(ofInstance(instanceSeen({ arguments: qnetd(...options) })))).toEqual([]);
    },
  );

  it('client_certificates_demanded fails with -c off, and is unknown if qnetd does not report it', () => {
    expect(unmet(ofInstance(instanceSeen({ arguments: qnetd('-s', 'req', '-c', 'off') })))).toEqual([
      'failed client_certificates_demanded',
    ]);
    expect(unmet(ofInstance(instanceSeen({ status: FAILS })))).toEqual([
      'unknown client_certificates_demanded',
      'unknown room_left',
    ]);
  });

  it('room_left fails above 80 % of the clients that it can take', () => {
    expect(unmet(ofInstance(instanceSeen({ openFiles: output('97') })))).toEqual(['failed room_left']);
  });

  it('runs_steadily fails after three crashes, until it has run for a day', () => {
    const crashed = (restarts: string, age: string) =>
      unmet(ofInstance(instanceSeen({ restarts: output(restarts), age: output(age) })));
    expect([crashed('2', '5'), crashed('3', '5'), crashed('3', '86401')]).toEqual([[], ['failed runs_steadily'], []]);
  });

  it.each([
    ['failed', 'Uid:\t0\t0\t0\t0\nCapEff:\t0000000000000000\n'],
    ['failed', 'Uid:\t997\t997\t0\t997\nCapEff:\t0000000000000000\n'],
    ['failed', 'Uid:\t997\t997\t997\t997\nCapEff:\t0000000000000400\n'],
    ['unknown', 'Uid:\t997\t997\t997\t997\n'],
    ['unknown', 'CapEff:\t0000000000000000\nUid:\tnobody\n'],
  ])('process_unprivileged is %s for %j', (result, identity) => {
    expect(unmet(ofInstance(instanceSeen({ identity: output(identity) })))).toEqual([`${result} process_unprivileged`]);
  });

  const packageOf = (version: string) => output(`libnss3 installed ${version}\n`);
  it.each([
    ['failed', { environment: output('absent') }],
    ['failed', { environment: output('NSS_DISABLE_PKIX_VERIFY=') }],
    ['unknown', { environment: FAILS }],
    ['unknown', { environment: output('absent'), packages: output('') }],
  ])('trust_restorable is %s for %j', (result, change) => {
    expect(unmet(ofInstance(instanceSeen(change)))).toEqual([`${result} trust_restorable`]);
  });

  it('trust_restorable is always met by an NSS that reads trust at each handshake', () => {
    const seen = instanceSeen({ environment: output('absent'), packages: packageOf('2:3.87.1-1+deb12u4') });
    expect(unmet(ofInstance(seen))).toEqual([]);
    expect(
      unmet(ofInstance(instanceSeen({ environment: output('absent'), packages: packageOf('2:3.102-1') }))),
    ).toEqual(['failed trust_restorable']);
  });

  it('fails with unverified or unknown clients, and is unknown if their list is unreadable', () => {
    const seen = instanceSeen();
    if (seen.facts.clusters.kind !== 'known') throw new Error('no clients');
    const [cluster] = seen.facts.clusters.value;
    if (!cluster) throw new Error('no cluster');
    const bare = cluster.clients.map((client) => ({ ...client, tls: { active: false, certificateVerified: false } }));
    const withClients = (clusters: readonly (typeof cluster)[]) => ({
      ...seen,
      facts: { ...seen.facts, clusters: { kind: 'known' as const, value: clusters } },
    });
    expect(unmet(ofInstance(withClients([{ ...cluster, clients: bare }])))).toEqual(['failed clients_verified']);
    expect(unmet(ofInstance({ ...seen, clusters: [] }))).toEqual(['failed clients_known']);
    const moved = cluster.clients.map((client, at) => (at === 0 ? { ...client, address: '::ffff:10.99.0.1' } : client));
    expect(unmet(ofInstance(withClients([{ ...cluster, clients: moved }])))).toEqual(['failed clients_known']);
    expect(unmet(ofInstance(instanceSeen({ clients: FAILS })))).toEqual([
      'unknown clients_verified',
      'unknown clients_known',
    ]);
  });

  it('counts as unreachable if it is not running, which has its own alert', () => {
    const down = {
      exitCode: 3,
      stdout: '',
      stderr: "corosync-qnetd-tool: Can't connect to qnetd socket (is QNetd running?): No such file or directory\n",
    };
    const silent = { pid: output('0'), arguments: FAILS, identity: FAILS, status: down, clients: down };
    const found = ofInstance(instanceSeen(silent)).filter(({ result }) => result === 'unknown');
    expect(found).toHaveLength(6);
    expect(found.filter((check) => !isUnreached(check))).toEqual([]);
  });

  const standing = (...more: ReturnType<typeof certificate>[]) => {
    const seen = instanceSeen();
    return unmet(ofInstance({ ...seen, database: { ...seen.database, certificates: [certificate(), ...more] } }));
  };
  const foreign = { nickname: 'x', origin: 'foreign', belongs: false } as const;

  it.each([
    ['a foreign certificate', certificate(foreign), ['failed database_ours']],
    [
      'the CA of another of our instances',
      certificate({ nickname: 'y', isCa: true, trust: 'T,,', belongs: false }),
      ['failed database_ours'],
    ],
    ['one of our certificates that is blocked there', certificate({ nickname: 'z', trust: 'p,,', belongs: false }), []],
    [
      'one of our CAs that is no longer trusted',
      certificate({ nickname: 'y', isCa: true, trust: ',,', belongs: false }),
      [],
    ],
    [
      'a stock certificate',
      certificate({ nickname: 's', origin: 'stock', belongs: false }),
      ['failed no_stock_certificate'],
    ],
  ])('with %s beside its own: %s', (_, one, expected) => {
    expect(standing(one)).toEqual(expected);
  });

  it('never suggests deleting a nickname that its own certificate shares', () => {
    const seen = instanceSeen();
    const certificates = [certificate(), certificate({ ...foreign, nickname: 'QNetd Cert' })];
    const found = ofInstance({ ...seen, database: { ...seen.database, certificates } });
    expect(found.find(({ code }) => code === 'database_ours')?.mend).not.toContain('certutil');
  });

  it.each([
    ['ended', certificate({ validity: { notBefore: plus(NOW, -9 * DAY_MS), notAfter: plus(NOW, -DAY_MS) } }), 'failed'],
    ['unreadable', certificate({ validity: null }), 'failed'],
    ['revoked', certificate({ revoked: true }), 'failed'],
    ['on record as replaced', certificate({ replaced: true }), 'failed'],
    ['from another instance', certificate({ belongs: false, trust: ',,' }), 'failed'],
    ['not there', certificate({ nickname: 'another' }), 'failed'],
  ])('fails if its server certificate is %s', (_, one, result) => {
    const seen = instanceSeen();
    const found = ofInstance({ ...seen, database: { ...seen.database, certificates: [one] } });
    expect(found.find(({ code }) => code === 'server_certificate_valid')).toMatchObject({
      result,
      mend: 'Run "umpire rotate north".',
    });
  });

  it('has three unknown checks if its database is unreadable', () => {
    const seen = instanceSeen();
    expect(unmet(ofInstance({ ...seen, database: { ...seen.database, certificates: null } }))).toEqual([
      'unknown database_ours',
      'unknown no_stock_certificate',
      'unknown server_certificate_valid',
    ]);
  });

  const guardedBy = (guard: Parameters<typeof instanceSeen>[1]) =>
    ofInstance(instanceSeen({}, guard)).find(({ code }) => code === 'port_open_to_nodes_only');

  it('fails if its port is open to everyone, and suggests a firewall job', () => {
    const open = guardedBy({ ruleset: rules(rulesetOf([])) });
    expect(open).toMatchObject({
      result: 'failed',
      evidence: { admits: ['every address over IPv4', 'every address over IPv6'] },
    });
    expect(open?.mend).toBe('Run "umpire firewall north".');
  });

  it('has an unknown port check with unreadable rules, legacy iptables or nodes registered by name', () => {
    const open = rules(rulesetOf([]));
    expect(guardedBy({ ruleset: null })?.result).toBe('unknown');
    expect(guardedBy({ ruleset: open, oldTables: true })?.result).toBe('unknown');
    expect(guardedBy({ ruleset: open, oldTables: null })?.result).toBe('unknown');
    expect(guardedBy({ nodes: ['pve1.example'] })?.result).toBe('unknown');
  });

  it('never suggests a firewall that would block its clients', () => {
    const found = guardedBy({ ruleset: rules(rulesetOf([])), nodes: [NODES[0] ?? ''] });
    expect(found?.result).toBe('failed');
    expect(found?.mend).not.toMatch(/^#/);
  });
});

describe('the host of an arbiter', () => {
  it('meets every check if it is configured correctly', () => {
    expect(unmet(ofArbiter(arbiterSeen()))).toEqual([]);
  });

  it.each([
    ['the comment that pvecm leaves', keyFile('root@pve1'), 'failed'],
    [
      'the same with a domain, after options',
      keyFile('root@pve1.example.org', 'from="10.0.0.1, 10.0.0.2",no-pty '),
      'failed',
    ],
    ['an unknown node', keyFile('root@elsewhere'), 'met'],
    ['a person', keyFile('jane@laptop'), 'met'],
    ['a list that was cut off', output('file root /root/.ssh/authorized_keys\nkey x'), 'unknown'],
    ['a line that the script does not print', output('nonsense\nend'), 'unknown'],
    ['a file that cannot be read', output('unread jane /home/jane/.ssh/authorized_keys\nend'), 'unknown'],
    ['keys supplied by a program', output('setting authorizedkeyscommand /bin/keys\nend'), 'unknown'],
    ['a CA whose certificates can log in', keyFile('ssh-ca', 'no-pty,cert-authority '), 'unknown'],
    ['an option that only mentions a CA', keyFile('jane@laptop', 'command="echo cert-authority" '), 'met'],
    [
      'the key of a node beside a CA',
      output(`setting trustedusercakeys /ca\n${keyFile('root@pve1').stdout}`),
      'failed',
    ],
    ['nothing', FAILS, 'unknown'],
  ])('no_customer_key: %s is %s', (_, keys, result) => {
    expect(ofArbiter(arbiterSeen({ keys })).find(({ code }) => code === 'no_customer_key')?.result).toBe(result);
  });

  it('no_customer_key finds the key of a customer’s credential whatever its comment, and reports only what identifies it', () => {
    const customerKeys = new Set([`SHA256:${BLOB.slice(0, 12)}`]);
    const [found] = ofArbiter(arbiterSeen({ keys: keyFile('jane@laptop') }, { customerKeys }));
    expect(found).toMatchObject({ code: 'no_customer_key', result: 'failed' });
    expect(JSON.stringify(found?.evidence)).toContain('/root/.ssh/authorized_keys: SHA256:');
    expect(JSON.stringify(found?.evidence)).not.toContain(BLOB);
  });

  it('no_customer_key says why it is unknown, and what to do about it', () => {
    const keys = output('setting trustedusercakeys /etc/ssh/ca.pub\nend');
    const [found] = ofArbiter(arbiterSeen({ keys }));
    expect(found?.evidence).toMatchObject({
      unnamed: ['trustedusercakeys /etc/ssh/ca.pub'],
      why: expect.stringMatching(/^sshd also accepts keys that are not in any file\. Check who /) as string,
    });
  });

  it('no_other_qnetd fails for an unregistered qnetd, and says how to stop it', () => {
    const both = output('41 corosync-qnetd.service\n77 -\n78 other.service\n');
    const found = ofArbiter(arbiterSeen({ qnetds: both })).find(({ code }) => code === 'no_other_qnetd');
    expect(found).toMatchObject({ result: 'failed', evidence: { others: ['77 started by hand', '78 other.service'] } });
    expect(found?.mend).toMatch(
      /\nif .*pid=77,.* kill 77; fi\nif .*pid=78,.* systemctl disable --now other\.service; fi$/,
    );
    expect(unmet(ofArbiter(arbiterSeen({ qnetds: FAILS })))).toEqual(['unknown no_other_qnetd']);
    expect(unmet(ofArbiter(arbiterSeen({ pidsAfter: FAILS })))).toEqual(['unknown no_other_qnetd']);
  });

  it.each([
    ['3.0.1', 'met'],
    ['1:3.1-2~bpo1', 'met'],
    ['3.0.0-4', 'failed'],
    ['2.4.4', 'failed'],
    ['three', 'unknown'],
  ])('qnetd_version: %s is %s', (version, result) => {
    const packages = output(`corosync-qnetd installed ${version}\n`);
    expect(ofArbiter(arbiterSeen({ packages })).find(({ code }) => code === 'qnetd_version')?.result).toBe(result);
  });

  it.each([
    [2, 'met', null],
    [-3, 'failed', /^Check NTP/],
    [31, 'failed', /wrong by more than 30 s/],
  ] as const)('clock_right: an offset of %i s is %s', (seconds, result, mend) => {
    const clock = output(String(NOW + seconds * SECOND_MS));
    const found = ofArbiter(arbiterSeen({ clock })).find(({ code }) => code === 'clock_right');
    expect(found?.result).toBe(result);
    if (mend) expect(found?.mend).toMatch(mend);
    expect(unmet(ofArbiter(arbiterSeen({ clock: output('soon') })))).toEqual(['unknown clock_right']);
  });
});

describe('a node', () => {
  it('meets every check right after its onboarding', () => {
    expect(unmet(ofNode(nodeSeen()))).toEqual([]);
  });

  it.each<[string, string[], Parameters<typeof nodeSeen>[0]]>([
    ['TLS is on, but not required', ['failed tls_in_config'], { config: configWith('required', 'on') }],
    [
      'the running corosync does not require TLS',
      ['failed tls_in_corosync'],
      { cmap: output('quorum.device.net.host (str) = 10.77.0.2\nquorum.device.net.tls (str) = on\n') },
    ],
    [
      'the device points elsewhere',
      ['failed device_points_at_instance'],
      { config: configWith('host: 10.77.0.2', 'host: 10.77.0.9') },
    ],
    ['a hand-over was given up', ['failed device_points_at_instance'], { side: output('') }],
    ['two nodes use lms', ['failed device_as_counted'], { config: configWith('ffsplit', 'lms') }],
    ['the device has two votes', ['failed device_as_counted'], { config: configWith('votes: 1', 'votes: 2') }],
    ['the key is world-readable', ['failed key_file_private'], { modes: output('664 /db/key4.db') }],
    ['the key’s mode is not reported', ['unknown key_file_private'], { modes: FAILS }],
    ['qdevice is old', ['failed qdevice_version'], { packages: output('corosync-qdevice installed 2.4.4-1\n') }],
    ['the clock is wrong', ['failed clock_right'], { clock: output(String(NOW - 40_000)) }],
    ['the machine id is the arbiter’s', ['failed arbiter_apart'], { machine: output('a'.repeat(32)) }],
    [
      'an address is the arbiter’s',
      ['failed arbiter_apart'],
      { addresses: output('2: eth0 inet 10.77.0.2/16 scope global') },
    ],
    ['the arbiter is a guest', ['failed arbiter_apart'], { guests: output('b/lxc/101.conf bc:24:11:00:00:01\nend') }],
    ['the list of guests is cut short', ['unknown arbiter_apart'], { guests: output('b/lxc/101.conf bc:24') }],
    ['the router is a guest', ['failed router_apart'], { routers: output('b/lxc/101.conf bc:24:11:00:00:07\nend') }],
    ['the gateway does not answer', ['unknown router_apart'], { routers: FAILS }],
    ['no address is reported', ['unknown arbiter_apart'], { addresses: FAILS }],
    ['corosync lacks two things', ['failed device_starts_at_boot'], { needs: output('key-missing\nlog-denied') }],
    ['corosync refuses its file', ['failed device_starts_at_boot'], { corosyncNeeds: output('config-refused why') }],
    ['corosync cannot test its files', ['unknown device_starts_at_boot'], { corosyncNeeds: FAILS }],
    ['two_node is back', ['failed device_starts_at_boot'], { config: configWith('device {', 'two_node: 1\ndevice {') }],
    ['the needs of the daemons cannot be tried', ['unknown device_starts_at_boot'], { needs: FAILS }],
    ['the disk of sbd has the default timeout', ['failed sbd_survives_disk_outage'], sbdWithDisk('DiskTimeout=5')],
    ['the disk of sbd has a long timeout', [], sbdWithDisk('DiskTimeout=35')],
    ['sbd watches no disk', ['unknown sbd_survives_disk_outage'], sbdWithDisk('')],
    ['sbd never asks the cluster', [], sbdWithDisk('DiskTimeout=5', 'SBD_PACEMAKER=no')],
    ['sbd has its default timeout', ['failed sbd_outlasts_device'], { sbd: output('ActiveState=active\n') }],
    [
      'corosync reports nothing',
      ['unknown tls_in_corosync', 'unknown device_points_at_instance', 'unknown vote_without_dns'],
      { cmap: FAILS },
    ],
    [
      'corosync.conf cannot be read',
      ['unknown tls_in_config', 'unknown device_points_at_instance', 'unknown device_as_counted'],
      { config: output('!') },
    ],
  ])('where %s: %s', (_, expected, change) => {
    expect(unmet(ofNode(nodeSeen(change)))).toEqual(expected);
  });

  it('cannot be compared with an unreachable arbiter', () => {
    const unreachable = anyError('ssh_connect_timeout', 'north', 'No answer.');
    expect(unmet(ofNode(nodeSeen({}, { arbiter: { unreachable } })))).toEqual(['unknown arbiter_apart']);
  });

  it('fails with a foreign CA, or without a certificate from Umpire', () => {
    const own = certificate({ nickname: 'Cluster Cert' });
    const holding = (...certificates: ReturnType<typeof certificate>[]) =>
      unmet(ofNode(nodeSeen({}, { database: { host: 'n', path: '/db', certificates } })));
    expect(holding(own, certificate({ nickname: 'x', isCa: true, origin: 'foreign', belongs: false }))).toEqual([
      'failed no_foreign_ca',
    ]);
    expect(holding(own, certificate({ nickname: 'x', trust: 'CT,,', origin: 'foreign', belongs: false }))).toEqual([
      'failed no_foreign_ca',
    ]);
    expect(holding(certificate())).toEqual(['failed client_certificate_valid']);
  });
});

describe('a cluster', () => {
  it('needs the same qdevice version on all nodes', () => {
    const older = { packages: output('corosync-qdevice installed 3.0.1\n') };
    expect(unmet(ofCluster({}, {}))).toEqual([]);
    expect(unmet(ofCluster({}, older))).toEqual(['failed qdevice_versions_alike']);
    expect(unmet(ofCluster({}, { packages: FAILS }))).toEqual(['unknown qdevice_versions_alike']);
  });

  it('needs the same key for corosync on all nodes, and shows nothing of it (invariant 52)', () => {
    const checks = ofCluster({ keyDigest: output('abc123') }, { keyDigest: output('def456') });
    expect(unmet(checks)).toEqual(['failed corosync_keys_alike']);
    expect(JSON.stringify(checks)).not.toMatch(/abc123|def456/);
    expect(unmet(ofCluster({}, { keyDigest: FAILS }))).toEqual(['unknown corosync_keys_alike']);
  });
});

describe('the checks', () => {
  it('are all unknown for an unreachable host (invariant 21)', () => {
    const unreachable = anyError('ssh_connect_timeout', 'north', 'No answer.');
    const found = [
      ...runChecks(ARBITER_CHECKS, 'x', { unreachable }),
      ...runChecks(INSTANCE_CHECKS, 'x', { unreachable }),
      ...runChecks(NODE_CHECKS, 'x', { unreachable }),
    ];
    expect(new Set(found.map(({ result }) => result))).toEqual(new Set(['unknown']));
  });

  it('have unique codes', () => {
    for (const list of [ARBITER_CHECKS, INSTANCE_CHECKS, [...NODE_CHECKS, ...CLUSTER_CHECKS]]) {
      expect(new Set(list.map(({ code }) => code)).size).toBe(list.length);
    }
  });
});
