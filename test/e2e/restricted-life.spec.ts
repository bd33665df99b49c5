import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Conformance } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { guestsOn, haStateOn, startHa } from '../lab/ha.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import type { Finding, JobView } from './client.ts';
import { beginWith, PAUSABLE } from './job-moments.ts';
import { hasNoTimers, makeTimersDue } from './left-alone.ts';
import { deviceHasEnded, watchFor } from './node-moments.ts';
import { TUNNELS_ON } from './site-access.ts';
import { SiteCustomer } from './site-customer.ts';
import { describeWorld, stepsOf } from './world.ts';

const env = { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '10', UMPIRE_RESUME_JOBS: 'yes' };
const PATIENCE = { timeout: 300_000, interval: 1_000 };
const LONG = { timeout: 900_000 };
const THOROUGH = { ...LONG, tags: 'thorough' };

describeWorld('A restricted Proxmox cluster behind a router', { ...PAUSABLE, env }, (world) => {
  let acme: SiteCustomer, operator: User, signer: Signer;
  /** The qnetd that the cluster does not use now. */
  let other = 'shared';

  const umpire = async (...args: string[]): Promise<void> => {
    const { exitCode, out, err } = await operator.run(...args, '--yes');
    expect(exitCode, out + err).toBe(0);
  };
  const openWindow = () => umpire('window', '--customer', 'acme', '--key', signer.keyFile);
  const closeWindow = () => umpire('window', '--customer', 'acme', '--close');
  const move = (options: object = {}) => ({
    kind: 'move',
    clusterId: acme.clusterId,
    options: { to: other, ...options },
  });
  const onEachNode = <T>(ask: (node: SiteCustomer['nodes'][number]) => Promise<T>) => Promise.all(acme.nodes.map(ask));

  const gateLog = async (): Promise<string[]> =>
    (
      await onEachNode((node) => node.run('journalctl -t umpire-gate -o cat --after-cursor "$(cat /run/gate-log)"'))
    ).flatMap(({ stdout }) => stdout.split('\n'));
  const refusals = async (): Promise<string[]> =>
    (await gateLog()).flatMap((line) => /^refused (.*?):/.exec(line)?.[1] ?? []);
  const readingsOf = async (script: string): Promise<number> => {
    const counts = await onEachNode((node) => node.run(`cat /run/umpire-gate/${script}`, { allowFailure: true }));
    return counts.reduce((sum, { stdout }) => sum + Number(stdout), 0);
  };

  const unmetChecks = async (): Promise<string[]> => {
    const { checks } = await world().client.checked<Conformance>('clusters', acme.clusterId);
    return checks
      .filter(({ result }) => result !== 'met')
      .map(({ code, subject, result, evidence }) => `${code} ${subject} ${result}: ${JSON.stringify(evidence)}`);
  };

  const expectWaiting = async (id: string): Promise<void> => {
    const job = await world().client.jobEnd(id, { timeoutMs: PATIENCE.timeout });
    expect(job, stepsOf(job)).toMatchObject({
      state: 'frozen',
      finding: {
        message: expect.stringContaining('needs an access window'),
        action: { command: 'umpire window --customer acme' },
      },
    });
  };

  /** Nobody continues the job by hand. */
  const endsInNextWindow = async (id: string): Promise<void> => {
    await openWindow();
    const { state } = await vi.waitFor(async () => {
      const job = await world().client.job(id);
      expect(job.state, stepsOf(job)).toMatch(/^(done|undone)$/);
      return job;
    }, PATIENCE);
    if (state === 'done') other = other === 'shared' ? 'own' : 'shared';
    await acme.untilOk();
    expect(await hasNoTimers(acme.nodes)).toBe(true);
    expect(await onEachNode(haStateOn)).toEqual(['armed', 'armed']);
    expect(await onEachNode(guestsOn)).toEqual([['vm:100'], ['vm:101']]);
  };

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    operator = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    signer = new Signer(operator.home, 'operator');
    // Nodes behind a tunnel are conformant only without passwords.
    for (const node of lab.cluster('acme').nodes)
      await node.run('echo PasswordAuthentication no >/etc/ssh/sshd_config.d/keys.conf && systemctl restart ssh');
    acme = await SiteCustomer.begin(world(), 'acme');
    await acme.register();
    await startHa(acme.nodes);
    await acme.run('onboard');
    expect((await inventory.prepareArbiter('shared')).state).toBe('done');
    // Umpire has the lab's key for the arbiter, and conformance rightly reports it if that also opens the nodes.
    const labKey = (await readFile(`${lab.privateKey}.pub`, 'utf8')).split(' ')[1];
    const file = '/root/.ssh/authorized_keys';
    await lab.host('acme-1').run(`others=$(grep -vF '${labKey}' ${file}) && echo "$others" >${file}`);
    await umpire('restrict', '--all', '--key', signer.keyFile);
    await closeWindow();
    // The restriction has proved itself with calls that had to be refused.
    await onEachNode((node) => node.run('journalctl -t umpire-gate -n 1 --cursor-file /run/gate-log'));
  }, 900_000);
  afterAll(() => operator?.[Symbol.dispose]());

  it('is watched, checked and renewed without a window (invariant 1)', LONG, async () => {
    const { client, inventory } = world();
    const readingsBefore = await readingsOf('look-node.sh');
    await acme.untilOk();
    await acme.run('rotate');
    const options = { customerId: acme.customerId };
    const qnetd = await acme.guarded(() => client.run({ kind: 'rotate', arbiterId: inventory.arbiterId, options }));
    expect(qnetd.state, stepsOf(qnetd)).toBe('done');
    await acme.untilOk();
    expect(await unmetChecks()).toEqual([]);
    expect(await gateLog()).toContainEqual(expect.stringMatching(/^ran adopt-certificate\.sh \S+;/));
    expect(await readingsOf('look-node.sh')).toBeGreaterThan(readingsBefore);
    expect(await refusals()).toEqual([]);
  });

  it('says without a window whether its guests would restart', async () => {
    const gateRuns = () => readingsOf('look-guests.sh');
    const runsBefore = await gateRuns();
    await acme.nodes[1]?.run("echo 'cores: 64' >>/etc/pve/nodes/acme-2/qemu-server/101.conf");
    await expect
      .poll(() => world().client.get(`/v1/clusters/${acme.clusterId}/guests?refresh=true`), PATIENCE)
      .toMatchObject({
        problem: null,
        guests: [
          { id: 100, outcome: 'restarts' },
          { id: 101, outcome: 'stays_down' },
        ],
      });
    await acme.nodes[1]?.writeFile('/etc/pve/nodes/acme-2/qemu-server/101.conf', 'memory: 512\n');
    await expect.poll(gateRuns, PATIENCE).toBeGreaterThan(runsBefore);
    expect(await refusals()).toEqual([]);
  });

  it('is moved only inside a window (invariant 1)', LONG, async () => {
    const plan = await world().client.post<{ findings: Finding[] }>('/v1/jobs', { ...move(), dryRun: true });
    expect(plan.findings.filter(({ severity }) => severity === 'error')).toMatchObject([{ code: 'window_needed' }]);
    await openWindow();
    await acme.run('move', { to: other });
    other = 'own';
    await acme.untilOk();
    expect(await refusals()).toEqual([]);
  });

  it(
    'survives a window that ends in the middle of a move, while HA is disarmed (invariants 1, 14, 37)',
    THOROUGH,
    async () => {
      await acme.guarded(async () => {
        const id = await beginWith(world(), move({ disarmHa: true }), 'await-config', closeWindow);
        await expectWaiting(id);
        expect(await onEachNode(haStateOn)).toEqual(['disarmed', 'disarmed']);
        await onEachNode(makeTimersDue);
        await expect.poll(() => onEachNode(haStateOn), PATIENCE).toEqual(['armed', 'armed']);
        // On each node: the confirmation of the closing, two calls of the step, and one attempt to arm HA. No undo is tried.
        const refused = await refusals();
        expect(refused.length).toBeLessThanOrEqual(8);
        expect(refused.filter((name) => !/^(look-login|await-config|reload|arm-ha)\.sh$/.test(name))).toEqual([]);
        await endsInNextWindow(id);
      });
    },
  );

  it(
    'survives a server that dies in the hand-over, and is back only after the window (invariants 1, 8)',
    THOROUGH,
    async () => {
      const { client, service } = world();
      await acme.guarded(async () => {
        const untilHeld = await watchFor(acme.nodes, deviceHasEnded);
        const { id } = await client.post<JobView>('/v1/jobs', move());
        await untilHeld();
        await service.kill();
        // The clocks of the nodes cannot jump by hours. To a gate, a closed window is like one that has ended.
        await onEachNode((node) => node.run('date +%s >/var/lib/umpire-gate/closed'));
        await service.restart();
        await expectWaiting(id);
        await endsInNextWindow(id);
      });
    },
  );

  it('names an owner who forbids windows in a hand-over, and goes on when the file is gone', THOROUGH, async () => {
    const { client, inventory, lab } = world();
    const node = lab.host('acme-2');
    const dropIn = '/run/systemd/system/corosync-qdevice.service.d';
    await openWindow();
    // A hand-over lasts only seconds, so the end of the device creates the file.
    await node.run(`mkdir -p ${dropIn} && cd ${dropIn} &&
      printf '[Service]\\nExecStopPost=+/usr/bin/touch /etc/umpire-gate/no-windows\\n' >owner.conf && systemctl daemon-reload`);
    await acme.guarded(async () => {
      const options = other === 'shared' ? { customerId: acme.customerId } : {};
      const { id, state } = await client.run({ kind: 'rotate', arbiterId: inventory.arbiterId, options });
      await node.run(`rm -r ${dropIn} && systemctl daemon-reload && test -e /etc/corosync/qdevice/umpire-hold`);
      expect(state).toBe('frozen');
      const action = { command: 'rm /etc/umpire-gate/no-windows', hosts: ['acme-2'] };
      const diagnosis = expect.objectContaining({
        reason: 'windows_forbidden',
        culprits: ['acme-2'],
        action: expect.objectContaining(action),
      }) as unknown;
      await expect
        .poll(async () => (await client.get<{ items: unknown[] }>('/v1/incidents?state=open')).items, PATIENCE)
        .toContainEqual(expect.objectContaining({ diagnosis }));
      await node.run(action.command);
      await expect.poll(async () => (await client.job(id)).state, PATIENCE).toBe('done');
      await acme.untilOk();
      await node.run('systemctl is-active corosync-qdevice && test ! -e /etc/corosync/qdevice/umpire-hold');
    });
  });

  it('is said to refuse its reading, not to be down, and the advice shows why', THOROUGH, async () => {
    const node = world().lab.host('acme-1');
    await node.run('mv /etc/umpire-gate/identity /root/identity');
    await expect
      .poll(() => acme.vote(), PATIENCE)
      .toMatchObject({
        findings: expect.arrayContaining([
          expect.objectContaining({ params: expect.objectContaining({ reason: 'gate_refused' }) }),
        ]),
        diagnosis: { cause: 'gate_refuses', culprits: ['acme-1'] },
      });
    const { diagnosis } = await world().client.get<{ diagnosis: Pick<Finding, 'action'> }>(
      `/v1/clusters/${acme.clusterId}/vote`,
    );
    expect((await node.run(diagnosis.action?.command ?? 'false')).stdout).toContain('identity cannot be read');
    await node.run('mv /root/identity /etc/umpire-gate/identity');
    await acme.untilOk();
  });
});
