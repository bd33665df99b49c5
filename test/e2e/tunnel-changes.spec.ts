import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { Incident } from '../../client/umpire.ts';
import { User, type Ran } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { CONTROLLER_ADDRESS } from '../lab/plan.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { shortenDelays } from './fault-table/fleet.ts';
import { tunnelsOf } from './site-access.ts';
import { PATIENTLY, SiteCustomer } from './site-customer.ts';
import { describeWorld, watched, type WorldOptions } from './world.ts';

const [OLD, NEW] = ['votes.old.example', 'votes.new.example'];
const OPTIONS: WorldOptions = {
  env: { UMPIRE_TUNNEL_ADDRESS: OLD, UMPIRE_NODES_EVERY_SECONDS: '10' },
  isolation: 'per-customer',
};
const UNIT = '/etc/systemd/system/umpire-tunnel.service';
/** Up to version 1.1, the unit ran ssh itself, and named the server. */
const AS_IN_1_1 = `sed -i -e '1s/.*/# Lets Umpire at ${OLD} log in to this host as root./' \\
  -e 's|^ExecStart=.*|ExecStart=/usr/bin/ssh -F /etc/umpire-tunnel/ssh_config -N -R 22:127.0.0.1:22 umpire|' ${UNIT}
  rm -f /etc/umpire-tunnel/connect; systemctl daemon-reload; systemctl restart umpire-tunnel`;

describeWorld('Both ends of a tunnel move', OPTIONS, (world) => {
  let acme: SiteCustomer, user: User, recent: LabHost, earlier: LabHost;

  const onBoth = (command: string): Promise<string[]> =>
    Promise.all([recent, earlier].map(async (node) => (await node.run(command)).stdout.trim()));
  const resolves = (node: LabHost, ...names: string[]) =>
    node.run(
      `others=$(grep -v 'votes[.]' /etc/hosts); printf '%s\\n' "$others" '${CONTROLLER_ADDRESS} ${names.join(' ')}' >/etc/hosts`,
    );
  const called = (): Promise<string[]> =>
    onBoth(`ssh -G -F /etc/umpire-tunnel/ssh_config umpire | sed -n 's/^hostname //p; s/^port //p' | paste -sd :`);
  const states = async (): Promise<string[]> =>
    (await tunnelsOf(world().client, acme.customerId)).map(({ state }) => state);
  const restartWith = async (address: string): Promise<void> => {
    await world().service.restart({ UMPIRE_TUNNEL_ADDRESS: address });
    await expect.poll(states, PATIENTLY).toEqual(['connected', 'connected']);
  };
  const status = async (): Promise<string> => (await user.run('status')).out;
  const move = (): Promise<Ran> => user.run('tunnels', 'move', '--yes');
  const succeeds = async (...args: string[]): Promise<void> => {
    const { exitCode, out, err } = await user.run(...args, '--yes');
    expect(exitCode, out + err).toBe(0);
  };
  const moveSshd = (node: LabHost, port: number) =>
    node.run(`echo 'Port ${port}' >/etc/ssh/sshd_config.d/port.conf && systemctl restart ssh`);

  beforeAll(async () => {
    const { client, lab } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    [recent, earlier] = [lab.host('acme-1'), lab.host('acme-2')];
    for (const node of [recent, earlier]) await resolves(node, OLD);
    acme = await SiteCustomer.begin(world(), 'acme');
    await acme.register();
    await acme.run('onboard');
    await earlier.run(AS_IN_1_1);
    await shortenDelays(client);
  }, 600_000);
  afterAll(() => user?.[Symbol.dispose]());

  it('after a change of name, status names the cluster, also if no record says what its nodes call', async () => {
    const { service } = world();
    await service.kill();
    const database = new Sqlite(join(service.dataDirectory, 'umpire.sqlite'));
    database.exec('UPDATE tunnels SET called_address = NULL');
    database.close();
    await restartWith(NEW);
    await expect
      .poll(status, PATIENTLY)
      .toMatch(new RegExp(`${OLD}[^]*acme/office[^]*tunnels_use_old_address[^]*umpire tunnels move`));
    expect(await called()).toEqual([`${OLD}:443`, `${OLD}:443`]);
  });

  it('a node that cannot call the new name keeps the old one (invariant 1)', async () => {
    await resolves(recent, OLD, NEW);
    const { result } = await watched(world(), ['acme'], move);
    expect(result).toMatchObject({
      exitCode: 4,
      out: expect.stringMatching(/acme-2[^]*Could not resolve[^]*tunnel_address_not_proven/),
    });
    expect(await called()).toEqual([`${NEW}:443`, `${OLD}:443`]);
    expect(await status()).toContain(OLD);
  });

  it('so does one that cannot store it', async () => {
    await resolves(earlier, OLD, NEW);
    await earlier.run('mount -o bind,ro /etc/umpire-tunnel /etc/umpire-tunnel');
    const moved = await move();
    await earlier.run('umount /etc/umpire-tunnel');
    expect(moved).toMatchObject({ exitCode: 4, out: expect.stringContaining('tunnel_address_not_written') });
  });

  it('once it can, nothing needs the old name', async () => {
    await succeeds('tunnels', 'move');
    expect(await status()).not.toContain(OLD);
    expect(await onBoth(`grep -rl ${OLD} /etc/umpire-tunnel ${UNIT} || :`)).toEqual(['', '']);
    for (const node of [recent, earlier]) await resolves(node, NEW);
    await restartWith(NEW);
    await acme.untilOk();
  });

  it('a new tunnel follows sshd, and the advice for one of version 1.1 works', async () => {
    const { client, lab } = world();
    for (const node of [recent, earlier]) await moveSshd(node, 2222);
    // Logins that are open outlast a restart of sshd.
    await lab.site('acme').resetManagement();
    const command = await vi.waitFor(async () => {
      const { items } = await client.get<{ items: Incident[] }>('/v1/incidents?state=open');
      const diagnosis = { cause: 'ssh_refused', next: expect.stringContaining('with a new invitation') };
      expect(items, JSON.stringify(items)).toMatchObject([{ diagnosis }]);
      return items[0]?.diagnosis.action?.command ?? '';
    }, PATIENTLY);
    const invitation = user.start(...command.split(' ').slice(1), '--yes');
    await invitation.says(/Waiting for 1 node/);
    await earlier.run(['bash', '-c', /^.*\bssh .*$/m.exec(invitation.out)?.[0] ?? 'false']);
    expect(await invitation.ended()).toMatchObject({ exitCode: 0 });
    await acme.untilOk();
  });

  it('follows it back while the tunnel is open, and jobs still work', async () => {
    for (const node of [recent, earlier]) await moveSshd(node, 22);
    await expect
      .poll(() => onBoth('tr "\\0" " " </proc/$(systemctl show -P MainPID umpire-tunnel)/cmdline || :'), PATIENTLY)
      .toEqual([recent, earlier].map(() => expect.stringContaining('-R 22:127.0.0.1:22 ')));
    await acme.untilAllowed('reconcile');
    await acme.run('rotate');
  });

  it('after a change of port, the old one stays open until restricted nodes have moved in a window', async () => {
    const signer = new Signer(user.home, 'operator');
    await succeeds('restrict', '--all', '--key', signer.keyFile);
    await succeeds('window', '--customer', 'acme', '--close');
    await restartWith(`${NEW}:8443`);
    expect(await move()).toMatchObject({ exitCode: 4, out: expect.stringContaining('umpire window --customer acme') });
    expect(await called()).toEqual([`${NEW}:443`, `${NEW}:443`]);
    await succeeds('window', '--customer', 'acme', '--key', signer.keyFile);
    await succeeds('tunnels', 'move');
    expect(await called()).toEqual([`${NEW}:8443`, `${NEW}:8443`]);
    await restartWith(`${NEW}:8443`);
    await acme.untilOk();
    expect((await recent.run(`bash -c ': </dev/tcp/${NEW}/443'`, { allowFailure: true })).stderr).toContain('refused');
  });
});
