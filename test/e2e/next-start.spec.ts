import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { Incident } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { untilFormed } from '../lab/formation.ts';
import type { LabHost } from '../lab/host.ts';
import { expectAdvice } from './advice.ts';
import type { Finding } from './client.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { runAdvised } from './restoring.ts';
import { TOKEN } from './service.ts';
import { CONF, OF_COROSYNC, OF_QNETD, OF_THE_DEVICE } from './start-faults.ts';
import { describeWorld, stepsOf, type WorldOptions } from './world.ts';

const OPTIONS: WorldOptions = { env: { UMPIRE_NODES_EVERY_SECONDS: '10' }, isolation: 'per-customer' };
const PATIENTLY = { timeout: 90_000, interval: 500 };
const THOROUGH = { tags: ['thorough'], timeout: 600_000 };
const STATE = '/var/lib/corosync';
const KEY = '/etc/corosync/authkey';
const UNIT = 'umpire-qnetd@5410';
const DATABASE = '/var/lib/umpire-qnetd/5410/nssdb';
const RESTORE_AS_ROOT = `cd ${DATABASE}/ && cp -r . /root/backup && rm ./* && cp /root/backup/* . && rm -r /root/backup`;

interface CheckView {
  readonly code: string;
  readonly result: string;
  readonly mend: string;
}

describeWorld('What runs now must also work next time (invariant 52)', OPTIONS, (world) => {
  let clusterId: string, node: LabHost, peer: LabHost;

  const lasting = async (): Promise<Incident[]> =>
    (await world().client.get<{ items: Incident[] }>('/v1/incidents?state=open')).items.filter(
      ({ clearedAt }) => clearedAt === null,
    );
  const untilDiagnosed = (expected: object): Promise<Incident['diagnosis']> =>
    vi.waitFor(async () => {
      const diagnoses = (await lasting()).map(({ diagnosis }) => diagnosis);
      expect(diagnoses).toContainEqual(expect.objectContaining(expected));
      return diagnoses[0] ?? expect.fail('no incident lasts');
    }, PATIENTLY);
  const untilWell = async (): Promise<void> => {
    await expect.poll(() => world().client.vote(clusterId), PATIENTLY).toMatchObject({ state: 'ok' });
    await expect.poll(lasting, PATIENTLY).toEqual([]);
  };
  const failedChecks = async (): Promise<CheckView[]> => {
    const { client, inventory } = world();
    const { checks } = await client.checked<{ checks: CheckView[] }>('arbiters', inventory.arbiterId);
    return checks.filter(({ code, result }) => code === 'qnetd_starts_at_boot' && result !== 'met');
  };
  const unmet = async (wanted: string): Promise<CheckView[]> =>
    (await world().client.checked<{ checks: CheckView[] }>('clusters', clusterId)).checks.filter(
      ({ code, result }) => code === wanted && result !== 'met',
    );
  const ofDevice = (): Promise<CheckView[]> => unmet('device_starts_at_boot');
  const rotation = (): Promise<{ allowed: boolean; findings: Finding[] }> => {
    const { arbiterId, customerId } = world().inventory;
    return world().client.post('/v1/jobs', { kind: 'rotate', arbiterId, options: { customerId }, dryRun: true });
  };
  const restartNode = async (): Promise<void> => {
    expect(await ofDevice()).toEqual([]);
    await node.run('systemctl reset-failed; systemctl restart corosync corosync-qdevice');
    await untilFormed([node, peer]);
    await untilWell();
  };
  const copyKey = async () =>
    node.run(`umask 077 && echo ${(await peer.run(`base64 -w0 ${KEY}`)).stdout.trim()} | base64 -d >${KEY}`);

  beforeAll(async () => {
    const { lab, client, inventory } = world();
    [node, peer] = [lab.host('duo-1'), lab.host('duo-2')];
    // A disk of its own, which corosync only sees after a restart.
    await node.run(`cp -a ${STATE} /root/state && mount -t tmpfs -o size=8m,nr_inodes=20 disk ${STATE} &&
      cp /root/state/* ${STATE} && systemctl restart corosync`);
    await untilFormed([node, peer]);
    await shortenDelays(client);
    await inventory.prepareArbiter();
    clusterId = await inventory.register('duo');
    const job = await inventory.onboard(clusterId);
    expect(job.state, stepsOf(job)).toBe('done');
  }, 300_000);
  beforeEach(untilWell, 300_000);

  it('does not count on a node whose disk is read-only', async () => {
    const { client } = world();
    await node.run(`mount -o remount,ro ${STATE}`);
    await untilDiagnosed({ cause: 'node_disk_read_only', culprits: [node.name] });
    const vote = await client.vote(clusterId);
    expect(vote).toMatchObject({ state: 'at-risk', lossesSurvived: { withArbiter: 0 } });
    expectAdvice(vote.findings, { state_not_writable: /remount it for writing/ });
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    const { out } = await user.run('what-if', 'duo', '--down', peer.name, '--json');
    expect(JSON.parse(out)).toMatchObject({ verdict: 'loses-quorum' });
    await node.run(`mount -o remount,rw ${STATE}`);
    await untilWell();
  });

  it('finds a qnetd that could not open its database again, with a cure after which it starts', async () => {
    const { arbiter } = world().lab;
    expect(await failedChecks()).toEqual([]);
    await arbiter.run(RESTORE_AS_ROOT);
    const found = await failedChecks();
    expect(found).toMatchObject([{ result: 'failed', evidence: { obstacles: ['database-denied'] } }]);
    await arbiter.run(found[0]?.mend ?? 'false');
    expect(await failedChecks()).toEqual([]);
    await arbiter.run(`systemctl restart ${UNIT} && systemctl is-active ${UNIT}`);
    await untilWell();
  });

  it('finds two_node beside the device, with a cure after which corosync starts', THOROUGH, async () => {
    for (const one of [node, peer]) await one.run(`sed -i 's/^quorum {/&\\n  two_node: 1/' ${CONF}`);
    const found = await ofDevice();
    expect(found).toMatchObject([node, peer].map(() => ({ evidence: { conflicts: ['quorum.two_node'] } })));
    await runAdvised(world().service, found[0]?.mend ?? '');
    await restartNode();
  });

  it('finds changed options of a device, and does not end it for a hand-over', THOROUGH, async () => {
    const { cause, says, cure } = OF_THE_DEVICE;
    await node.run(cause);
    const [found, plan] = [await ofDevice(), await rotation()];
    await node.run(cure);
    expect(found).toMatchObject([{ result: 'failed', mend: expect.stringMatching(says) }]);
    expect(plan.allowed).toBe(false);
    expectAdvice(plan.findings, { might_not_start: says });
    await restartNode();
  });

  it.for(OF_QNETD)('finds $name of qnetd, does not restart it, and quotes that', THOROUGH, async (fault) => {
    const { arbiter } = world().lab;
    await arbiter.run(fault.cause);
    expect(await failedChecks()).toMatchObject([{ result: 'failed', mend: expect.stringMatching(fault.says) }]);
    const plan = await rotation();
    expect(plan.allowed).toBe(false);
    expectAdvice(plan.findings, { might_not_start: fault.says });
    await arbiter.run(`systemctl restart ${UNIT}; ! systemctl is-active ${UNIT}`);
    await untilDiagnosed({ reason: 'qnetd_fails', what: expect.stringMatching(fault.says) });
    await arbiter.run(`${fault.cure} && systemctl restart ${UNIT} && systemctl is-active ${UNIT}`);
    expect(await failedChecks()).toEqual([]);
    await untilWell();
  });

  it.for(OF_COROSYNC)('finds $name under a running corosync, which starts after the cure', THOROUGH, async (fault) => {
    await node.run(fault.cause);
    const [found, keys] = [await ofDevice(), await unmet('corosync_keys_alike')];
    await node.run(fault.cure);
    expect(found).toMatchObject([{ result: 'failed', mend: expect.stringMatching(fault.says) }]);
    expect(keys.map(({ result }) => result)).not.toContain('failed');
    await restartNode();
  });

  it('quotes the error of a qnetd that keeps failing, and offers a command that works', THOROUGH, async () => {
    const { lab, service } = world();
    await lab.arbiter.run(`${RESTORE_AS_ROOT} && ! systemctl restart ${UNIT}`);
    const { action } = await untilDiagnosed({ reason: 'qnetd_fails', what: expect.stringContaining('-8174') });
    await runAdvised(service, `"${action?.command}"`);
    await untilWell();
  });

  it('finds a damaged database under a running qnetd, with a cure', THOROUGH, async () => {
    const { lab, service } = world();
    await lab.arbiter.run(`cd ${DATABASE}/ && cp -p cert9.db new && yes | head -c 30000 >new && mv new cert9.db`);
    const found = await failedChecks();
    expect(found).toMatchObject([{ evidence: { obstacles: ['database-damaged'] } }]);
    const mend = found[0]?.mend ?? '';
    await lab.arbiter.run(mend);
    await runAdvised(service, mend);
    await untilWell();
    expect(await failedChecks()).toEqual([]);
  });

  it('finds a node whose corosync has lost its key, with a cure after which it starts', THOROUGH, async () => {
    await node.run(`rm ${KEY}`);
    expect(await ofDevice()).toMatchObject([{ mend: expect.stringContaining(`Copy ${KEY}`) }]);
    await copyKey();
    await restartNode();
  });

  it('finds a node with another key, with a cure after which it joins', THOROUGH, async () => {
    await node.run(`head -c 256 /dev/urandom >${KEY}`);
    expect(await unmet('corosync_keys_alike')).toMatchObject([{ mend: expect.stringContaining('copy that file') }]);
    await copyKey();
    expect(await unmet('corosync_keys_alike')).toEqual([]);
    await restartNode();
  });

  it('finds a corosync that could not open its log file, with a cure after which it starts', THOROUGH, async () => {
    const named = 's|^logging {|&\\n  logfile: /var/log/corosync/corosync.log|';
    for (const one of [node, peer])
      await one.run(`mkdir -p /var/log/corosync && sed -i '${named}' /etc/corosync/corosync.conf`);
    await node.run('rm -r /var/log/corosync');
    expect((await node.run('corosync -t', { allowFailure: true })).stderr).toContain("Can't open logfile");
    const found = await ofDevice();
    expect(found).toMatchObject([{ evidence: { obstacles: ['log-denied'] } }]);
    await node.run(/"(mkdir .*)"/.exec(found[0]?.mend ?? '')?.[1] ?? 'false');
    await restartNode();
    // The peer has never started with that file, and the checks have left no trace there.
    expect((await peer.run('ls /var/log/corosync; journalctl -q -t corosync | grep exiting; true')).stdout).toBe('');
  });

  it('finds a damaged database under a running device, with a cure after which it starts', THOROUGH, async () => {
    await node.run(
      `cd /etc/corosync/qdevice/net/nssdb/ && cp -p cert9.db new && yes | head -c 30000 >new && mv new cert9.db`,
    );
    const found = await ofDevice();
    expect(found).toMatchObject([{ evidence: { obstacles: ['database-damaged'] } }]);
    await runAdvised(world().service, found[0]?.mend ?? '');
    expect(await ofDevice()).toEqual([]);
    await node.run('systemctl restart corosync-qdevice');
    await untilWell();
  });

  it('does not call a node well whose shared memory is full, and names that cause', THOROUGH, async () => {
    await node.run('! cat /dev/zero >/dev/shm/filler');
    const findings = async () => JSON.stringify((await world().client.vote(clusterId)).findings);
    await expect.poll(findings, PATIENTLY).toContain('df /dev/shm');
    await node.run('rm /dev/shm/filler');
    await untilWell();
  });

  it('names a protected directory, with a command that mends it', THOROUGH, async () => {
    await node.run(`chattr +i ${STATE}/ringid_*`);
    const { action } = await untilDiagnosed({ cause: 'state_directory_unusable', culprits: [node.name] });
    await node.run(action?.command ?? 'false');
    await untilWell();
  });

  it('names a disk without inodes, with a command that finds them', THOROUGH, async () => {
    await node.run(`mkdir ${STATE}/many; for n in $(seq 20); do touch ${STATE}/many/$n; done; true`);
    const { action } = await untilDiagnosed({ cause: 'node_disk_full', culprits: [node.name] });
    expect((await node.run(action?.command ?? 'false')).stdout).toContain(`${STATE}/many`);
    await node.run(`rm -r ${STATE}/many`);
    await untilWell();
  });

  it('still names the disk after corosync has exited over it', THOROUGH, async () => {
    await node.run(`mount -o remount,ro ${STATE}`);
    await peer.powerOff();
    const status = async () => (await node.run('systemctl show -p ExecMainStatus --value corosync')).stdout.trim();
    await expect.poll(status, PATIENTLY).toBe('21');
    const what = expect.stringMatching(/read-only on duo-1.*Corosync is not running on duo-1/);
    await untilDiagnosed({ cause: 'node_disk_read_only', what });
    await node.run(`mount -o remount,rw ${STATE} && systemctl reset-failed`);
    await peer.powerOn();
    await node.run('systemctl start corosync corosync-qdevice');
    await untilWell();
  });
});
