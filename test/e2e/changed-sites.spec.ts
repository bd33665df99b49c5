import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import type { Diagnosis } from '../../src/diagnosis/rules/diagnosis.ts';
import { IN_A_SHELL, User } from '../cli/user.ts';
import { haStateOn, startHa } from '../lab/ha.ts';
import type { LabHost } from '../lab/host.ts';
import { ARBITER_ADDRESS } from '../lab/plan.ts';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { nextVersionOf } from '../lab/upgrade.ts';
import { END_SSH_SESSIONS } from './fault-table/fault.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { Inventory } from './inventory.ts';
import { removeDevice, setUpStockDevice } from './life/events.ts';
import { LivingCluster, onAll } from './life/living-cluster.ts';
import { Operator } from './life/operator.ts';
import { Service } from './service.ts';
import { codesOf, describeWorld, stepsOf, STRICTNESS, type WorldOptions } from './world.ts';

const CONF = '/etc/corosync/corosync.conf';
const PATIENCE = { timeout: 90_000, interval: 1_000 };
const IN_TURN = { concurrent: false, tags: ['thorough'], timeout: 600_000 };
const OPTIONS: WorldOptions = { isolation: 'per-customer', env: { UMPIRE_NODES_EVERY_SECONDS: '10' } };

interface Incident {
  readonly clusterId: string | null;
  readonly clearedAt: string | null;
  readonly diagnosis: Diagnosis;
}

interface Check {
  readonly result: string;
  readonly action?: Diagnosis['action'];
}

const deviceOf = async (host: LabHost): Promise<string> => (await host.run('pidof corosync-qdevice')).stdout;

describeWorld('A site that somebody else changes', OPTIONS, (world) => {
  const operators = new Map<string, Operator>();
  /** corosync.conf from before the onboarding. */
  const templates = new Map<string, string>();
  let user: User;

  const operatorOf = (name: string): Operator => operators.get(name) ?? expect.fail(`there is no cluster ${name}`);

  const diagnosesOf = async ({ id }: Operator): Promise<Diagnosis[]> => {
    const { items } = await world().client.get<{ items: Incident[] }>('/v1/incidents?state=open');
    return items.filter((one) => one.clusterId === id && one.clearedAt === null).map(({ diagnosis }) => diagnosis);
  };

  /** Waits until the cluster has one incident, and that has this cause. */
  const incidentOf = (operator: Operator, expected: Partial<Diagnosis>): Promise<Diagnosis> =>
    vi.waitFor(async () => {
      const diagnoses = await diagnosesOf(operator);
      const { diagnosis } = await world().client.get<{ diagnosis: unknown }>(`/v1/clusters/${operator.id}/vote`);
      expect(diagnoses, JSON.stringify({ diagnoses, diagnosis })).toMatchObject([expected]);
      return diagnoses[0] as Diagnosis;
    }, PATIENCE);

  const follow = async ({ action }: Pick<Check, 'action'>): Promise<string> => {
    const { exitCode, out, err } = await user.run(`${action?.command} -y`);
    expect(exitCode, out + err).toBe(0);
    return out + err;
  };

  const untilWell = async (operator: Operator): Promise<void> => {
    await operator.expectHealthy();
    await vi.waitFor(async () => expect(await diagnosesOf(operator)).toEqual([]), PATIENCE);
  };

  /** Runs the command that conformance offers. The devices must go on running and voting (invariants 1, 4). */
  const repairFile = async ({ cluster }: Operator): Promise<void> => {
    const [command] = /umpire reconcile [^"\n]*?(?=["\n])/.exec(await conformanceOf(cluster)) ?? ['false'];
    const devices = await Promise.all(cluster.hosts.map(deviceOf));
    const sampler = world().lab.sampler([cluster.name]);
    await sampler.start();
    const printed = await follow({ action: { command, hosts: [], request: null } }).finally(async () => {
      const record = await sampler.stop();
      record.assertNeverInquorate({ ...STRICTNESS, maxGapMs: 5_000, minPerSecond: 4 });
      expect(record.withoutDeviceVote()).toEqual([]);
    });
    expect(printed).toContain('config_reverted');
    expect(await Promise.all(cluster.hosts.map(deviceOf))).toEqual(devices);
    expect(await conformanceOf(cluster)).not.toContain('umpire reconcile');
  };

  const conformanceOf = async ({ name }: LivingCluster): Promise<string> =>
    (await user.run(`umpire conformance ${name} --now`)).out;

  const filesOf = ({ cluster }: Operator): Promise<string[]> =>
    Promise.all(cluster.hosts.map((host) => host.readFile(CONF)));

  beforeAll(async () => {
    const { lab, client, inventory } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, IN_A_SHELL);
    await shortenDelays(client);
    for (const name of ['duo', 'pair', 'pve']) {
      // A blocked port would be one incident for all clusters of a customer.
      const own = await inventory.another(`Owner-of-${name}`);
      expect((await own.prepareArbiter()).state).toBe('done');
      const cluster = new LivingCluster(lab, name);
      cluster.nodes = [...cluster.machines];
      templates.set(name, await cluster.config());
      const operator = new Operator({ ...world(), inventory: own }, cluster);
      await operator.register();
      operators.set(name, operator);
    }
    const jobs = await Promise.all([...operators.values()].map((operator) => operator.run('onboard')));
    for (const job of jobs) expect(job.state, stepsOf(job)).toBe('done');
    await Promise.all([...operators.values()].map(untilWell));
  }, 600_000);
  afterAll(() => user?.[Symbol.dispose]());

  describe.concurrent('a plain cluster', () => {
    it('gets its device back into a template’s file, with the tie breaker (invariants 12, 13)', IN_TURN, async () => {
      const operator = operatorOf('duo');
      const { cluster } = operator;
      await cluster.edit((text) => text.replace('      tls: required\n', '      tie_breaker: highest\n$&'));
      const before = await filesOf(operator);
      for (const host of cluster.hosts) await host.writeFile(CONF, templates.get('duo') ?? '');
      await repairFile(operator);
      expect(await filesOf(operator)).toEqual(before);

      const { host } = cluster.last;
      await host.writeFile(CONF, (templates.get('duo') ?? '').replace('  version: 2\n', '  token: 5000\n$&'));
      expect(codesOf(await operator.refusal('reconcile'))).toContain('config_not_running');
      expect(await conformanceOf(cluster)).not.toContain('Run "umpire reconcile');
      await host.writeFile(CONF, templates.get('duo') ?? '');
      await repairFile(operator);
      expect(await filesOf(operator)).toEqual(before);
      await untilWell(operator);
    });

    it('is not called stopped once it has been made again with other node ids', IN_TURN, async () => {
      const operator = operatorOf('duo');
      const { hosts } = operator.cluster;
      await onAll(hosts, 'systemctl stop corosync-qdevice corosync');
      await incidentOf(operator, { cause: 'corosync_stopped' });
      const swapped = templates.get('duo')?.replaceAll(/nodeid: ([12])/g, (_, id) => `nodeid: ${3 - Number(id)}`);
      await onAll(hosts, 'rm -rf /etc/corosync/qdevice /var/lib/corosync/*');
      for (const host of hosts) await host.writeFile(CONF, swapped ?? '');
      await onAll(hosts, 'systemctl reset-failed; systemctl start corosync');
      const diagnosis = await incidentOf(operator, { cause: 'cluster_changed' });
      expect(diagnosis.meaning).not.toContain('stopped');
      expect((await user.run('umpire status')).out).not.toContain('Corosync is not running');
      await follow(diagnosis);
      await untilWell(operator);
    });
  });

  describe.concurrent('a cluster that gets its vote elsewhere', () => {
    it('from another provider, is taken back only after a question of its own', IN_TURN, async () => {
      const operator = operatorOf('pair');
      const { cluster } = operator;
      // Another installation would have to wait two minutes.
      const forgetLastChange = () => onAll([...cluster.hosts, world().lab.arbiter], 'rm -f /run/umpire/change');
      const other = await Service.start({ env: { UMPIRE_QNETD_PORTS: '5500-5509' } });
      try {
        await forgetLastChange();
        const inventory = await Inventory.begin(other.client, world().lab, { isolation: 'per-customer' });
        expect((await inventory.prepareArbiter()).state).toBe('done');
        const job = await other.client.run({ kind: 'reconcile', clusterId: await inventory.register('pair') });
        expect(job.state, stepsOf(job)).toBe('done');
      } finally {
        await other.stop();
      }
      await forgetLastChange();
      const { what, meaning, next, action } = await incidentOf(operator, { cause: 'other_qnetd' });
      expect(what).toContain(`${ARBITER_ADDRESS}:5500`);
      expect(meaning).not.toContain('without');
      expect(next).toContain('umpire forget Owner-of-pair/pair');

      expect(codesOf((await world().client.vote(operator.id)).findings)).toContain('uses_other_qnetd');

      const before = await filesOf(operator);
      const declining = user.type(action?.command ?? '');
      await declining.answer(/Take "pair" back from the other qnetd\? \[y\/N/, 'n');
      expect((await declining.ended()).out).toContain(`${ARBITER_ADDRESS}:5500`);
      expect(await filesOf(operator)).toEqual(before);
      expect(await user.run(`${action?.command} -y`)).toMatchObject({ exitCode: 1 });
      expect(await filesOf(operator)).toEqual(before);
      const takingBack = { command: `${action?.command} --take-back`, hosts: [], request: null };
      expect(await follow({ action: takingBack })).toContain('takes_cluster_back');
      await untilWell(operator);
    });

    it('from the stock tools, has that qnetd named whether or not it runs, and can be forgotten', IN_TURN, async () => {
      const operator = operatorOf('pair');
      const { arbiter } = world().lab;
      await prepareStockArbiter(world().lab);
      await removeDevice(operator.cluster);
      await setUpStockDevice(operator.cluster);
      const qnetd = `${ARBITER_ADDRESS}:5403`;
      await incidentOf(operator, { cause: 'other_qnetd', what: expect.stringContaining(`its vote from ${qnetd}`) });
      await arbiter.run('systemctl stop corosync-qnetd');
      await incidentOf(operator, {
        cause: 'other_qnetd_silent',
        what: expect.stringContaining(`no answer from ${qnetd}`),
      });
      await arbiter.run('systemctl start corosync-qnetd');
      const { next } = await incidentOf(operator, { what: expect.stringContaining(`its vote from ${qnetd}`) });
      await follow({ action: { command: /"(umpire forget .*?)"/.exec(next)?.[1] ?? '', hosts: [], request: null } });
      await onAll(operator.cluster.hosts, 'corosync-quorumtool -s | grep -q " A,V,.*(local)"');
    });
  });

  describe.concurrent('a cluster of Proxmox VE', () => {
    it('gets the master copy back where a template has replaced the local file', IN_TURN, async () => {
      const operator = operatorOf('pve');
      const before = await filesOf(operator);
      for (const host of operator.cluster.hosts) await host.writeFile(CONF, templates.get('pve') ?? '');
      await repairFile(operator);
      expect(await filesOf(operator)).toEqual(before);
      await untilWell(operator);
    });

    it('gets no advice to start the device while dpkg upgrades it', IN_TURN, async ({ onTestFailed }) => {
      const operator = operatorOf('pve');
      const { host } = operator.cluster.last;
      const file = await nextVersionOf(host, 'corosync-qdevice');
      // As in a release upgrade, where hundreds of other packages are unpacked before this one is configured.
      const pause = `--post-invoke='while [ -e /run/slow-upgrade ]; do sleep 1; done'`;
      const hold = `python3 -c 'import fcntl,os,sys; f=open("/var/lib/dpkg/lock-frontend","w"); fcntl.lockf(f,fcntl.LOCK_EX); sys.exit(os.system(sys.argv[1]) != 0)'`;
      await host.writeFile('/root/upgrade', `dpkg ${pause} --unpack ${file} && dpkg --configure -a`);
      await host.run('touch /run/slow-upgrade');
      const upgrade = host.run(`DPKG_FRONTEND_LOCKED=1 ${hold} 'sh /root/upgrade'`, { timeoutMs: 300_000 });
      onTestFailed(async () => console.error((await host.run('journalctl -o short-precise -n 80')).stdout));
      try {
        await incidentOf(operator, { reason: 'packages_changing', culprits: [host.name], action: null });
        const { findings } = await world().client.vote(operator.id);
        const advice = JSON.stringify(findings, (key, value: unknown) => (key === 'remedy' ? undefined : value));
        expect(advice).toContain('Wait until apt or dpkg has ended');
        expect(advice).not.toMatch(/start-device|enable --now/);
      } finally {
        await host.run('rm /run/slow-upgrade');
        await upgrade;
      }
      await untilWell(operator);
    });

    it('gets a command that works after the device was purged', IN_TURN, async () => {
      const operator = operatorOf('pve');
      const { host } = operator.cluster.last;
      await host.run('DEBIAN_FRONTEND=noninteractive apt-get purge -qq corosync-qdevice', { timeoutMs: 120_000 });
      const diagnosis = await incidentOf(operator, { reason: 'device_not_installed', culprits: [host.name] });
      expect(codesOf(await operator.refusal('start-device'))).toEqual(['device_start_refused']);
      await follow(diagnosis);
      await untilWell(operator);
    });

    it('gets no command for frozen guests while their node is online (invariant 40)', IN_TURN, async () => {
      const { cluster, id } = operatorOf('pve');
      const { host } = cluster.last;
      await startHa(cluster.hosts);
      await cluster.first.run('ha-manager crm-command disarm-ha freeze');
      await vi.waitFor(async () => expect(await haStateOn(cluster.first)).toBe('disarmed'), PATIENCE);
      await host.run(`systemctl stop pve-cluster; ${END_SSH_SESSIONS}`);
      const frozen = await vi.waitFor(async () => {
        const { findings } = await world().client.vote(id);
        expect(codesOf(findings)).toEqual(expect.arrayContaining(['guests_frozen', 'node_unreachable']));
        return findings.find(({ code }) => code === 'guests_frozen');
      }, PATIENCE);
      expect(frozen?.message).not.toContain('ha-manager');
      await host.run('systemctl start pve-cluster');
    });
  });
});
