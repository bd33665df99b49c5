import { expect, it } from 'vitest';
import type { Action } from '../../src/kernel/action.ts';
import type { LabHost } from '../lab/host.ts';
import { inSlice } from '../runner/slice.ts';
import { eventually } from './eventually.ts';
import { reload } from './hand-edits.ts';
import { Imposter } from './imposter.ts';
import { describeWorld, stepsOf } from './world.ts';

interface Check {
  readonly code: string;
  readonly result: 'met' | 'failed' | 'unknown';
  readonly subject: string;
  readonly evidence: Record<string, unknown>;
  readonly mend: string | null;
  readonly action: Action | null;
}

interface Conformance {
  readonly state: string;
  readonly checks: readonly Check[];
}

type Kind = 'arbiters' | 'clusters';

const failedIn = ({ checks }: Conformance): string[] =>
  checks.filter(({ result }) => result !== 'met').map(({ code, subject, result }) => `${result} ${code} ${subject}`);

const OWN_UNIT = 'umpire-qnetd@5410.service';
const OWN = '/var/lib/umpire-qnetd/5410/nssdb';
const STOCK_UNIT = 'corosync-qnetd.service';
const NODE = '/etc/corosync/qdevice/net/nssdb';

/** A manual override of a unit, as with `systemctl edit`. */
const edit = (unit: string, ...lines: readonly string[]): string =>
  [
    `mkdir -p /etc/systemd/system/${unit}.d`,
    `printf '%s\\n' '[Service]' ${lines.map((line) => `'${line}'`).join(' ')} >/etc/systemd/system/${unit}.d/x.conf`,
    `systemctl daemon-reload && systemctl restart ${unit}`,
  ].join(' && ');

const ownWith = (options: string): string =>
  edit(
    OWN_UNIT,
    'ExecStart=',
    `ExecStart=/usr/bin/corosync-qnetd -f -p %i ${options} -S nss_db_dir=/var/lib/umpire-qnetd/%i/nssdb,lock_file=/run/umpire-qnetd/%i/qnetd.pid,local_socket_file=/run/umpire-qnetd/%i/qnetd.sock`,
  );

/** A foreign CA in an NSS database. */
const selfMade = (database: string, nickname: string, subject: string, months: number): string =>
  `head -c 64 /dev/urandom >/tmp/noise && certutil -S -x -n '${nickname}' -s '${subject}' -t CT,, -v ${months} -m $$ -d sql:${database} -f ${database}/pwdfile.txt -z /tmp/noise`;

const qnetdByHand =
  'corosync-qnetd -p 5999 -s off -S lock_file=/run/other.pid,local_socket_file=/run/other.sock && sleep 0.5';

describeWorld('Conformance of an arbiter and its nodes', {}, (world) => {
  let clusterId = '';

  const look = (kind: Kind): Promise<Conformance> =>
    world().client.checked<Conformance>(kind, kind === 'arbiters' ? world().inventory.arbiterId : clusterId);
  const expectConformant = async (kind: Kind): Promise<void> => {
    const conformance = await look(kind);
    expect(failedIn(conformance)).toEqual([]);
    expect(conformance.state).toBe('conformant');
  };
  const first = () => world().lab.cluster('duo').nodes[0] as LabHost;
  const second = () => world().lab.cluster('duo').nodes[1] as LabHost;
  const runJob = async (request: Record<string, unknown>): Promise<void> => {
    const job = await world().client.run(request);
    expect(job.state, stepsOf(job)).toBe('done');
  };
  /** Follows the advice of the failed check, verbatim if it is a command or a request. */
  const mendBy = async (host: LabHost, check: Check | undefined): Promise<void> => {
    if (check?.action?.request) return runJob(check.action.request.body);
    expect(check?.mend).toMatch(/^# On /);
    await host.run(check?.mend ?? '');
  };
  const voteStands = () =>
    expect
      .poll(async () => (await world().client.vote(clusterId)).state, { timeout: 90_000, interval: 1_000 })
      .toBe('ok');

  it('holds after preparation and onboarding, with open ports', async () => {
    const { inventory } = world();
    for (const isolation of ['shared', 'per-customer'] as const) {
      const prepared = await inventory.prepareArbiter(isolation);
      expect(prepared.state, stepsOf(prepared)).toBe('done');
      // Clusters registered after the customer's own qnetd is prepared belong to it.
      if (isolation === 'shared') clusterId = await inventory.register('duo');
    }
    const onboarded = await inventory.onboard(clusterId);
    expect(onboarded.state, stepsOf(onboarded)).toBe('done');
    await expectConformant('arbiters');
    // Its qnetd is shared, so access to the port is not reported for the cluster.
    await expectConformant('clusters');
  });

  it('holds for the ports once they have firewalls, and the vote stays', async () => {
    const { lab, inventory } = world();
    for (const options of [{}, { customerId: inventory.customerId }]) {
      const request = { kind: 'firewall', arbiterId: inventory.arbiterId, options };
      await runJob(request);
    }
    await expectConformant('arbiters');
    // The rules hold: a node of the cluster gets through to its own qnetd, and not to the shared one.
    const reaches = async (port: number): Promise<boolean> =>
      (await first().run(`timeout 1 bash -c '</dev/tcp/${lab.arbiter.address}/${port}'`, { allowFailure: true }))
        .exitCode === 0;
    expect([await reaches(5403), await reaches(5410)]).toEqual([true, false]);
    await voteStands();
  });

  it.each(
    inSlice<[code: string, how: string]>([
      ['key_file_private', `chmod o+r ${NODE}/key4.db`],
      ['no_foreign_ca', selfMade(NODE, 'Somebody', 'CN=Somebody', 12)],
      ['client_certificate_valid', `certutil -D -n 'Cluster Cert' -d sql:${NODE}`],
    ]),
  )('%s of a node fails when broken, and passes after the suggested fix', async (code, how) => {
    const node = second();
    await node.run(how);
    const broken = await look('clusters');
    const check = broken.checks.find((one) => one.code === code && one.subject === node.address);
    expect(check, JSON.stringify(failedIn(broken))).toMatchObject({ result: 'failed' });
    expect(failedIn(broken)).toHaveLength(1);
    await mendBy(node, check);
    await expectConformant('clusters');
  });

  it.each(
    inSlice<[code: string, subject: string, how: string]>([
      ['server_certificate_valid', 'arbiter:5410', `certutil -D -n 'QNetd Cert' -d sql:${OWN}`],
      ['tls_demanded', 'arbiter:5410', ownWith('-s on')],
      ['client_certificates_demanded', 'arbiter:5410', ownWith('-s req -c off')],
      ['database_ours', 'arbiter:5410', selfMade(OWN, 'Somebody', 'CN=Somebody', 12)],
      ['no_stock_certificate', 'arbiter:5410', selfMade(OWN, 'Old', 'CN=QNet CA', 1_200)],
      ['port_open_to_nodes_only', 'arbiter:5410', 'systemctl stop umpire-firewall@5410'],
      ['port_open_to_nodes_only', 'arbiter:5403', 'nft insert rule inet umpire_qnetd_5403 input accept'],
      [
        'tls_demanded',
        'arbiter:5403',
        `sed -i 's/-s req/-s on/' /etc/default/corosync-qnetd && systemctl restart ${STOCK_UNIT}`,
      ],
      ['process_unprivileged', 'arbiter:5403', edit(STOCK_UNIT, 'User=root')],
    ]),
  )('%s of %s fails when broken, and passes after the suggested fix', async (code, subject, how) => {
    const { arbiter } = world().lab;
    await arbiter.run(how);
    const broken = await look('arbiters');
    const check = broken.checks.find((one) => one.code === code && one.subject === subject);
    expect(check, JSON.stringify(failedIn(broken))).toMatchObject({
      result: 'failed',
      mend: expect.any(String) as string,
    });
    expect(broken.state).toBe('not-conformant');
    await mendBy(arbiter, check);
    await expectConformant('arbiters');
  });

  it('clients_verified, clients_known: an unknown client from before TLS was required is found, and the fix rejects it', async () => {
    const { arbiter } = world().lab;
    await arbiter.run(`sed -i 's/-s req/-s on/' /etc/default/corosync-qnetd && systemctl restart ${STOCK_UNIT}`);
    const imposter = await Imposter.withoutTls('duo', 7, arbiter);
    const broken = await look('arbiters');
    expect(failedIn(broken)).toEqual(
      ['tls_demanded', 'clients_verified', 'clients_known'].map((code) => `failed ${code} arbiter:5403`),
    );
    await mendBy(
      arbiter,
      broken.checks.find(({ code, result }) => code === 'clients_verified' && result === 'failed'),
    );
    await expectConformant('arbiters');
    await imposter.leave();
  });

  it('no_customer_key: what pvecm qdevice setup leaves behind is found, and removed without touching other keys', async () => {
    const { lab, client } = world();
    const { nodes } = await client.get<{ nodes: { name: string }[] }>(`/v1/clusters/${clusterId}`);
    const file = '/root/.ssh/authorized_keys';
    const before = await lab.arbiter.readFile(file);
    const made = `rm -f /tmp/k /tmp/k.pub; ssh-keygen -q -t ed25519 -N '' -C root@${nodes[0]?.name} -f /tmp/k && cat /tmp/k.pub >>${file}`;
    await lab.arbiter.run(made);
    const broken = await look('arbiters');
    const check = broken.checks.find(({ code }) => code === 'no_customer_key');
    expect(check).toMatchObject({ result: 'failed', subject: 'arbiter' });
    expect(JSON.stringify(check?.evidence)).toContain(`root@${nodes[0]?.name}`);
    await mendBy(lab.arbiter, check);
    expect(await lab.arbiter.readFile(file)).toBe(before);
    await expectConformant('arbiters');
  });

  const editDevice = () =>
    reload([first(), second()], (text) =>
      text
        .replace('tls: required', 'tls: on')
        .replace(/host: .*/, 'host: 10.77.0.99')
        .replace('ffsplit', 'lms'),
    );

  it.each(
    inSlice<[codes: string, breaks: () => Promise<unknown>]>([
      ['tls_in_config, device_points_at_instance, device_as_counted', editDevice],
      ['tls_in_corosync', () => second().run('corosync-cmapctl -s quorum.device.net.tls str on')],
      [
        'device_points_at_instance',
        () => second().writeFile('/etc/corosync/qdevice/umpire-side', `${world().lab.arbiter.address} 5403 required\n`),
      ],
    ]),
  )('%s of a node fails, and passes after the suggested reconcile job', async (names, breaks) => {
    await breaks();
    const codes = names.split(', ');
    const { address } = second();
    const { checks } = await look('clusters');
    for (const code of codes) {
      const check = checks.find((one) => one.code === code && one.subject === address);
      expect(check, code).toMatchObject({
        result: 'failed',
        mend: expect.stringMatching(/Run "umpire reconcile .*duo/) as string,
      });
      const command = /reload it with (.+?)\./.exec(check?.mend ?? '')?.[1];
      if (command) await second().run(command);
    }
    // Earlier tests have restarted qnetd by hand.
    const plan = () => world().client.post('/v1/jobs', { kind: 'reconcile', clusterId, dryRun: true });
    await eventually(async () => expect(await plan()).toMatchObject({ allowed: true }));
    const job = await world().client.run({ kind: 'reconcile', clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
    await expectConformant('clusters');
    await voteStands();
  });

  it.each<[code: string, breaks: string, mends: string]>([
    [
      'qdevice_version',
      "sed -i.kept '/^Package: corosync-qdevice$/,/^$/s/^Version: .*/Version: 2.4.4-1/' /var/lib/dpkg/status",
      'mv /var/lib/dpkg/status.kept /var/lib/dpkg/status',
    ],
  ])('%s of a node fails and needs a manual fix', async (code, breaks, mends) => {
    const node = second();
    await node.run(breaks);
    const broken = await look('clusters');
    await node.run(mends);
    expect(broken.checks.find((one) => one.code === code && one.subject === node.address)).toMatchObject({
      result: 'failed',
      mend: expect.any(String) as string,
    });
    await expectConformant('clusters');
  });

  it('clock_right: a clock that is wrong by forty seconds is found on arbiter and node', async () => {
    const { arbiter } = world().lab;
    for (const host of [arbiter, second()]) await host.setClockOffset(40);
    const looks = [await look('arbiters'), await look('clusters')];
    for (const host of [arbiter, second()]) await host.setClockOffset(0);
    expect(looks.map(failedIn)).toEqual([['failed clock_right arbiter'], [`failed clock_right ${second().address}`]]);
    await expectConformant('arbiters');
    await expectConformant('clusters');
  });

  it('raises an alert that names the failed checks and resolves when the last one passes', async () => {
    const { arbiter } = world().lab;
    const { client } = world();
    const open = async () =>
      (
        await client.get<{ items: { conformance?: unknown; findings: { code: string }[] }[] }>(
          '/v1/alerts?state=open&rule=not_conformant',
        )
      ).items.flatMap(({ findings }) => findings.map(({ code }) => code));
    await arbiter.run(qnetdByHand);
    const check = (await look('arbiters')).checks.find(({ code }) => code === 'no_other_qnetd');
    await expect.poll(open).toEqual(['no_other_qnetd']);
    await mendBy(arbiter, check);
    await expectConformant('arbiters');
    await expect.poll(open).toEqual([]);
    await voteStands();
  });
});
