import { beforeAll, expect, it } from 'vitest';
import type { Conformance, Plan } from '../../client/umpire.ts';
import { IN_A_SHELL, User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { hostOf, untilVoted } from './arbiter-life.ts';
import type { JobView } from './client.ts';
import { reload, untilItSees } from './hand-edits.ts';
import { TOKEN } from './service.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const RANGE = '198.51.100.0/24';

const done = (job: JobView): void => expect(job.state, stepsOf(job)).toBe('done');

describeWorld('Nodes that leave a port with a firewall', { isolation: 'per-customer' }, (world) => {
  const ids = { duo: '', trio: '' };
  let secondId = '';
  let command: unknown;

  const spare = (): LabHost => world().lab.spareArbiter;
  /** The names of the nodes on the list, and the range if it is there. Conformance reads the rules that the kernel has. */
  const admittedAt = async (arbiter: LabHost): Promise<string[]> => {
    const words = (await arbiter.run("sed -n 's/^# //p' /etc/umpire-firewall/*")).stdout.split('\n');
    const nodes = world().lab.allHosts.filter(({ address }) => words.includes(address));
    return [...nodes.map(({ name }) => name).toSorted(), ...(words.includes(RANGE) ? [RANGE] : [])];
  };
  const failedChecks = async (arbiterId = world().inventory.arbiterId): Promise<string[]> => {
    const { checks } = await world().client.checked<Conformance>('arbiters', arbiterId);
    return checks.filter(({ result }) => result === 'failed').map(({ code }) => code);
  };

  beforeAll(async () => {
    const { client, inventory } = world();
    const { arbiterId, customerId, credentialId } = inventory;
    const second = { name: 'second', isolation: 'per-customer', credentialId, ...hostOf(spare()) };
    secondId = (await client.post<{ id: string }>('/v1/arbiters', second)).id;
    for (const id of [arbiterId, secondId])
      done(await client.run({ kind: 'prepare-arbiter', arbiterId: id, options: { customerId } }));
    for (const name of ['duo', 'trio'] as const) ids[name] = await inventory.register(name);
    done(await inventory.onboard(ids.duo));
    done(await inventory.onboard(ids.trio, { acceptOddNodeRisk: true }));
    done(await client.run({ kind: 'firewall', arbiterId, options: { customerId, admit: [RANGE] } }));
  });

  it('are told in the plan of a move that the new port has none', async () => {
    const request = { kind: 'reconcile', clusterId: ids.duo, options: { toArbiterId: secondId }, dryRun: true };
    const { findings } = await world().client.post<Plan>('/v1/jobs', request);
    const warning = findings.find(({ code }) => code === 'firewall_not_moved');
    expect(warning).toMatchObject({ severity: 'warning' });
    command = warning?.params['command'];
  });

  it('are taken off its list by the move, which closes no other port (invariant 34)', async () => {
    const { client, lab } = world();
    const request = { kind: 'reconcile', clusterId: ids.duo, options: { toArbiterId: secondId } };
    done((await watched(world(), ['duo', 'trio'], () => client.run(request))).result);
    expect(await admittedAt(lab.arbiter)).toEqual(['trio-1', 'trio-2', 'trio-3', RANGE]);
    expect(await failedChecks()).toEqual([]);
    expect((await spare().run('nft list tables')).stdout).toBe('');
  });

  it('get it back with the command of that warning', async () => {
    using shell = new User({ UMPIRE_URL: world().client.url, UMPIRE_TOKEN: TOKEN }, IN_A_SHELL);
    expect(await shell.run(`${String(command)} --yes`)).toMatchObject({ exitCode: 0 });
    expect(await admittedAt(spare())).toEqual(['duo-1', 'duo-2', RANGE]);
    expect(await failedChecks(secondId)).toEqual([]);
    await untilVoted(world().lab.cluster('duo').nodes);
  });

  it('are taken off its list when they have left their cluster', async () => {
    const { client, lab } = world();
    const staying = [lab.host('trio-1'), lab.host('trio-2')];
    await lab.host('trio-3').run('systemctl stop corosync-qdevice corosync');
    for (const node of staying) await untilItSees(node, 2);
    await reload(staying, (text) => text.replace(/ *node \{[^}]*trio-3[^}]*\}\n/, ''));
    done(await client.run({ kind: 'reconcile', clusterId: ids.trio }));
    expect(await admittedAt(lab.arbiter)).toEqual(['trio-1', 'trio-2', RANGE]);
    expect(await failedChecks()).toEqual([]);
    await untilVoted(staying);
  });

  it('are taken off its list by an off-boarding, and admitted again by the next onboarding', async () => {
    const { inventory, lab } = world();
    done(await inventory.offboard(ids.trio));
    expect(await admittedAt(lab.arbiter)).toEqual([RANGE]);
    done(await inventory.onboard(ids.trio));
    expect(await admittedAt(lab.arbiter)).toEqual(['trio-1', 'trio-2', RANGE]);
  });

  it('stay on its list with a warning if that cannot be written, until the firewall is updated', async () => {
    const { client, inventory, lab } = world();
    const { arbiterId, customerId } = inventory;
    await lab.arbiter.run('mount --bind -o ro /etc/umpire-firewall /etc/umpire-firewall');
    const job = await client.run({ kind: 'reconcile', clusterId: ids.trio, options: { toArbiterId: secondId } });
    await lab.arbiter.run('umount /etc/umpire-firewall');
    done(job);
    expect(job.steps.at(-1)?.finding?.code).toBe('firewall_not_updated');
    expect(await admittedAt(spare())).toEqual(['duo-1', 'duo-2', 'trio-1', 'trio-2', RANGE]);
    done(await client.run({ kind: 'firewall', arbiterId, options: { customerId } }));
    expect(await admittedAt(lab.arbiter)).toEqual([RANGE]);
  });
});
