import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, beforeEach, expect, it, vi } from 'vitest';
import type { Incident } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { inSlice } from '../runner/slice.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY, SiteCustomer } from './site-customer.ts';
import { describeWorld, stepsOf, type WorldOptions } from './world.ts';

const NAME = 'qnetd.example';
const TWO_DAYS_S = 2 * 86_400;

const OPTIONS: WorldOptions = {
  main: new URL('./resolving-service.ts', import.meta.url).pathname,
  env: { ...TUNNELS_ON, UMPIRE_NODES_EVERY_SECONDS: '10' },
  isolation: 'per-customer',
};

/* Two customers whose nodes call in, and dial the arbiter by its name. */
describeWorld('A fault outside corosync gets its true cause', OPTIONS, (world) => {
  let acme: SiteCustomer, bank: SiteCustomer, node: LabHost;

  const addName = (host: LabHost) => host.run(`echo '${world().lab.arbiter.address} ${NAME}' >>/etc/hosts`);
  const lasting = async (): Promise<Incident[]> =>
    (await world().client.get<{ items: Incident[] }>('/v1/incidents?state=open')).items.filter(
      ({ clearedAt }) => clearedAt === null,
    );
  const untilWell = async (): Promise<void> => {
    await Promise.all([acme.untilOk(), bank.untilOk()]);
    await expect.poll(lasting, PATIENTLY).toEqual([]);
  };

  /** Waits until one incident lasts, with this cause. */
  const untilNamed = (cause: string, culprits: readonly string[], clusters = 1): Promise<Incident['diagnosis']> =>
    vi.waitFor(async () => {
      const incidents = await lasting();
      const said = incidents.map(({ diagnosis }) => diagnosis.what).join('\n');
      expect(incidents, said).toMatchObject([{ diagnosis: { cause, culprits }, affected: { clusters } }]);
      return incidents[0]?.diagnosis ?? expect.fail('no incident lasts');
    }, PATIENTLY);

  beforeAll(async () => {
    const { lab, client, inventory, service } = world();
    await shortenDelays(client);
    writeFileSync(join(service.dataDirectory, NAME), lab.arbiter.address);
    await Promise.all(['acme', 'bank'].flatMap((name) => lab.cluster(name).nodes.map(addName)));
    await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { address: NAME }, { 'if-match': '*' });
    acme = await SiteCustomer.begin(world(), 'acme');
    bank = await SiteCustomer.begin(world(), 'bank');
    await Promise.all(
      [acme, bank].map(async (customer) => {
        await customer.register();
        const job = await client.run({ kind: 'onboard', clusterId: customer.clusterId });
        expect(job.state, stepsOf(job)).toBe('done');
      }),
    );
    node = lab.host('acme-2');
  });
  beforeEach(untilWell);

  const FAULTS = {
    'the clock of the arbiter is behind, which is one incident for all customers': async () => {
      const { arbiter } = world().lab;
      // A running daemon keeps its time in the lab.
      const setClock = async (seconds: number): Promise<void> => {
        await arbiter.setClockOffset(seconds);
        await arbiter.run('systemctl restart "umpire-qnetd@*"');
      };
      await setClock(-TWO_DAYS_S);
      await untilNamed('arbiter_clock_wrong', ['arbiter'], 2).finally(() => setClock(0));
      await untilWell();
      expect((await world().client.get<{ items: Incident[] }>('/v1/incidents')).items).toHaveLength(1);
    },

    'a node that has not stored the address of the arbiter cannot resolve its name': async () => {
      await node.run(`systemctl stop corosync-qdevice && sed -i /${NAME}/d /etc/hosts &&
      rm /var/lib/umpire-supervisor/addresses && : >/run/umpire-supervisor/hosts && systemctl start corosync-qdevice`);
      await untilNamed('name_not_resolved', [node.name]).finally(() => addName(node));
      await untilWell();
    },

    'the disk of a node is full': async () => {
      await node.run(`systemctl stop corosync && mount -t tmpfs -o size=2m full /var/lib/corosync &&
      { cat /dev/zero >/var/lib/corosync/ballast; systemctl start corosync; true; }`);
      const { action } = await untilNamed('node_disk_full', [node.name]);
      expect((await node.run(action?.command ?? 'false')).stdout).toContain('/var/lib/corosync');
      await node.run('umount /var/lib/corosync && systemctl reset-failed');
      await node.run((await untilNamed('corosync_stopped', [node.name])).action?.command ?? 'false');
      await untilWell();
    },

    'large packets get lost on the way to the arbiter': async () => {
      await acme.site.loseLargePackets(world().lab.arbiter.address);
      await node.run('systemctl restart corosync-qdevice');
      await untilNamed('handshake_stalls', [node.name]).finally(() => acme.site.clampSegments());
      await untilWell();
    },

    'large packets get lost on the way to the tunnel server': async () => {
      await bank.site.loseLargePackets(CONTROLLER_ADDRESS);
      await untilNamed('tunnel_stalls', ['bank-1', 'bank-2']).finally(() => bank.site.clampSegments());
      await untilWell();
    },

    'a node that calls in has new host keys': async () => {
      await node.run('rm /etc/ssh/ssh_host_* && ssh-keygen -A && systemctl restart ssh umpire-tunnel');
      const { action } = await untilNamed('tunnel_key_unknown', [node.name]);
      using user = new User({ UMPIRE_URL: world().client.url, UMPIRE_TOKEN: TOKEN });
      const running = user.start(...(action?.command.split(' ').slice(1) ?? []), '--yes');
      await running.says(/Waiting for 1 node to connect/);
      await node.run(['bash', '-c', /^.*umpire-setup\.sh.*$/m.exec(running.out)?.[0] ?? 'false']);
      const { exitCode, out, err } = await running.ended();
      expect(exitCode, out + err).toBe(0);
      await untilWell();
    },
  };

  it.for(inSlice(Object.entries(FAULTS)))('%s', ([, test]) => test());
});
