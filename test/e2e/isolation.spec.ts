import { expect, it } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { Door, JUDGED } from './qnetd-verdicts.ts';
import type { Inventory } from './inventory.ts';
import { Intruder, type Forgery } from './intruder.ts';
import { leakedAuthority } from './leaked-authority.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

interface Instance {
  readonly customerId: string;
  readonly port: number;
  readonly unit: string;
  readonly state: string;
}

/** One customer has `ant`, and the other `bee`. */
describeWorld('Two customers on one arbiter', { isolation: 'per-customer' }, (world) => {
  let others: Inventory;
  const ids = new Map<string, string>();
  const ports = { ours: 0, theirs: 0 };

  const instances = async (): Promise<readonly Instance[]> => {
    const { client, inventory } = world();
    return (await client.get<{ instances: Instance[] }>(`/v1/arbiters/${inventory.arbiterId}`)).instances;
  };
  const socket = (port: number): string => `/run/umpire-qnetd/${port}/qnetd.sock`;
  /** The clients of an instance with their source ports, which change on a reconnect. */
  const clients = async (port: number): Promise<string[]> => {
    const { stdout } = await world().lab.arbiter.run(`corosync-qnetd-tool -p ${socket(port)} -l -v`);
    return [...stdout.matchAll(/Client address:\s+(\S+)/g)].map(([, address]) => address ?? '').toSorted();
  };
  const mainPid = async (port: number): Promise<string> =>
    (await world().lab.arbiter.run(`systemctl show -p MainPID --value umpire-qnetd@${port}`)).stdout.trim();
  const until = async (fine: () => Promise<boolean>): Promise<void> => {
    await expect.poll(fine, { timeout: 120_000, interval: 500 }).toBe(true);
  };
  /** Does something to one customer, while the quorum and the connections of the other are watched. */
  const unmoved = async (work: () => Promise<unknown>): Promise<void> => {
    const before = await clients(ports.theirs);
    expect(before).toHaveLength(2);
    const { record } = await watched(world(), ['bee'], work);
    expect(await clients(ports.theirs)).toEqual(before);
    expect(record.withoutDeviceVote()).toEqual([]);
  };
  const deleted = async (name: string): Promise<void> => {
    const { client } = world();
    const { status } = await client.ask('POST', `/v1/clusters/${ids.get(name)}/removal`);
    expect(status).toBe(200);
  };
  const voteOf = (name: string) => world().client.vote(ids.get(name) ?? '');

  it('each have their own qnetd: unprivileged, requiring TLS, with its own port, database and user', async () => {
    const { inventory, lab } = world();
    others = await inventory.another('Another GmbH');
    ids.set('ant', await inventory.register('ant')).set('bee', await others.register('bee'));
    for (const customer of [inventory, others]) {
      const job = await customer.prepareArbiter();
      expect(job.state, stepsOf(job)).toBe('done');
    }
    const [first, second] = await instances();
    Object.assign(ports, { ours: first?.port, theirs: second?.port });
    expect(await instances()).toMatchObject([
      { customerId: inventory.customerId, port: 5410, unit: 'umpire-qnetd@5410.service', state: 'prepared' },
      { customerId: others.customerId, port: 5411, unit: 'umpire-qnetd@5411.service', state: 'prepared' },
    ]);
    const pids = await Promise.all([ports.ours, ports.theirs].map(mainPid));
    const owners = await lab.arbiter.run(`stat -c '%u' ${pids.map((pid) => `/proc/${pid}`).join(' ')}`);
    const uids = owners.stdout.trim().split('\n');
    expect(new Set(uids).size).toBe(2);
    expect(uids).not.toContain('0');
    for (const pid of pids)
      expect((await lab.arbiter.run(`tr '\\0' ' ' </proc/${pid}/cmdline`)).stdout).toMatch(/ -s req /);
    // Debian's own service accepts any client by default. It has none here and is stopped.
    expect((await lab.arbiter.run('systemctl is-active corosync-qnetd', { allowFailure: true })).stdout.trim()).toBe(
      'inactive',
    );
    // Even if one instance is compromised, its user cannot read the other's key.
    const [uid = ''] = uids;
    const read = (port: number) =>
      lab.arbiter.run(
        `setpriv --reuid ${uid} --regid ${uid} --clear-groups cat /var/lib/private/umpire-qnetd/${port}/nssdb/key4.db >/dev/null`,
        { allowFailure: true },
      );
    expect((await read(ports.theirs)).exitCode).not.toBe(0);
  });

  it('are each onboarded to their own qnetd, with no inquorate moment (invariant 1)', async () => {
    const { inventory } = world();
    const { result: jobs } = await watched(world(), ['ant', 'bee'], () =>
      Promise.all([...ids].map(([name, id]) => (name === 'ant' ? inventory : others).onboard(id))),
    );
    for (const job of jobs) expect(job.state, stepsOf(job)).toBe('done');
    expect([(await clients(ports.ours)).length, (await clients(ports.theirs)).length]).toEqual([2, 2]);
    for (const name of ids.keys()) await until(async () => (await voteOf(name)).state === 'ok');
  });

  it('cannot take each other’s vote: qnetd itself refuses every known way in', async () => {
    const { inventory, lab, service } = world();
    const [ant] = lab.cluster('ant').nodes;
    if (!ant) throw new Error('no such node');
    const intruder = await Intruder.on(ant);
    const theirs = new Door(lab.arbiter, ports.theirs);
    await unmoved(async () => {
      expect(await intruder.tryPlain(theirs, 'bee')).toBe(JUDGED.withoutTls);
      for (const name of ['ant', 'bee', 'BEE']) expect(await intruder.tryOwn(theirs, name)).toBe(JUDGED.unknownCa);
      // What the service would issue if both customers used the same cluster name.
      const by = leakedAuthority(service, inventory.customerId);
      expect(await intruder.tryForged({ by, subject: 'bee' }, theirs, 'bee')).toBe(JUDGED.unknownCa);
    });
    // Control: its own qnetd accepts its certificate.
    expect(await intruder.tryOwn(new Door(lab.arbiter, ports.ours), 'ant')).toBe(JUDGED.accepted);
  });

  it('cannot take it with most certificates that the other’s CA could sign either', async () => {
    const { lab, service } = world();
    const [ant] = lab.cluster('ant').nodes;
    if (!ant) throw new Error('no such node');
    const intruder = await Intruder.on(ant);
    const by = leakedAuthority(service, others.customerId);
    const judged = (forged: Omit<Forgery, 'by'>) =>
      intruder.tryForged({ by, ...forged }, new Door(lab.arbiter, ports.theirs), 'bee');
    await unmoved(async () => {
      expect(await judged({ subject: 'bee' })).toBe(JUDGED.accepted);
      expect(await judged({ subject: 'bee', hasEnded: true })).toBe(JUDGED.ended);
      for (const subject of ['bat', '*', 'b*']) expect(await judged({ subject })).toBe(JUDGED.wrongName);
      // NSS ignores case, so the service does not allow two clusters of one CA whose names differ only in case.
      expect(await judged({ subject: 'BEE' })).toBe(JUDGED.accepted);
      await expect(others.register('bee', { name: 'BEE' })).rejects.toThrow(/name_taken/);
    });
  });

  it.each<[string, (arbiter: LabHost, port: number) => Promise<unknown>]>([
    ['is killed', (arbiter, port) => arbiter.run(`systemctl kill --signal=KILL umpire-qnetd@${port}`)],
    [
      'hangs for a while',
      (arbiter, port) =>
        arbiter.run(
          `systemctl kill --signal=STOP umpire-qnetd@${port}; sleep 3; systemctl kill --signal=CONT umpire-qnetd@${port}`,
        ),
    ],
    [
      'is flooded',
      async (arbiter, port) => {
        const [ant] = world().lab.cluster('ant').nodes;
        const held = ant ? await (await Intruder.on(ant)).flood(arbiter.address, port) : 0;
        expect(held).toBeGreaterThan(100);
      },
    ],
  ])('do not notice when the other’s qnetd %s', async (_, befalls) => {
    await unmoved(async () => {
      await befalls(world().lab.arbiter, ports.ours);
      await until(async () => (await clients(ports.ours)).length === 2);
    });
    await until(async () => (await voteOf('ant')).state === 'ok');
  });

  it('can only reach their own port once it has a firewall', async () => {
    const { inventory, lab } = world();
    const asked = {
      kind: 'firewall',
      arbiterId: inventory.arbiterId,
      options: { customerId: inventory.customerId },
    };
    const rules = async () => (await lab.arbiter.run('nft list ruleset')).stdout;
    const [ant, bee] = ['ant', 'bee'].map((name) => lab.cluster(name).nodes[0]);
    const reaches = async (node: LabHost | undefined, port: number): Promise<boolean | undefined> =>
      node &&
      (await node.run(`timeout 2 bash -c '</dev/tcp/${lab.arbiter.address}/${port}'`, { allowFailure: true }))
        .exitCode === 0;
    await world().client.post('/v1/jobs', { ...asked, dryRun: true });
    expect(await rules()).not.toContain('umpire');
    expect(await reaches(bee, ports.ours)).toBe(true);
    await unmoved(async () => {
      const { record } = await watched(world(), ['ant'], async () => {
        const job = await world().client.run(asked);
        expect(job.state, stepsOf(job)).toBe('done');
      });
      expect(record.withoutDeviceVote()).toEqual([]);
    });
    expect([await reaches(bee, ports.ours), await reaches(bee, ports.theirs)]).toEqual([false, true]);
    expect(await reaches(ant, ports.ours)).toBe(true);
  });

  it('do not notice when the other’s server certificate is replaced, which restarts that one qnetd', async () => {
    const { client, inventory } = world();
    // qnetd was killed above, and jobs are refused until it has run for a minute.
    const plan = () => client.post('/v1/jobs', { kind: 'rotate', clusterId: ids.get('ant'), dryRun: true });
    await expect.poll(plan, { timeout: 120_000, interval: 5_000 }).toMatchObject({ allowed: true });
    const pid = await mainPid(ports.ours);
    await unmoved(async () => {
      const options = { customerId: inventory.customerId };
      const job = await client.run({ kind: 'rotate', arbiterId: inventory.arbiterId, options });
      expect(job.state, stepsOf(job)).toBe('done');
    });
    expect(await mainPid(ports.ours)).not.toBe(pid);
  });

  it('do not notice when the other is off-boarded and leaves for good: its qnetd is retired with its key, and its port is free', async () => {
    const { client, inventory, lab } = world();
    const asked = {
      kind: 'retire-instance',
      arbiterId: inventory.arbiterId,
      options: { customerId: inventory.customerId },
    };
    await expect(client.run(asked)).rejects.toThrow(/instance_in_use/);
    await unmoved(async () => {
      const job = await inventory.offboard(ids.get('ant') ?? '');
      expect(job.state, stepsOf(job)).toBe('done');
      expect(await clients(ports.ours)).toEqual([]);
      await deleted('ant');
    });
    // A running instance outlives its last cluster, ready for the next one.
    expect(await instances()).toHaveLength(2);
    await unmoved(async () => {
      const job = await client.run(asked);
      expect(job.state, stepsOf(job)).toBe('done');
    });
    expect(await instances()).toMatchObject([{ port: ports.theirs }]);
    const { stdout } = await lab.arbiter.run(
      `ls -d /var/lib/umpire-qnetd/* /var/lib/private/umpire-qnetd/* /etc/systemd/system/multi-user.target.wants/umpire-*`,
    );
    expect(stdout).not.toContain(String(ports.ours));
    expect((await lab.arbiter.run('nft list ruleset')).stdout).not.toContain('umpire');
  });
});
