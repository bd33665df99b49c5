import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { withoutDevice } from '../lab/corosync-conf.ts';
import type { LabHost } from '../lab/host.ts';
import { removeByStockFlow } from '../lab/stock-flow.ts';
import { treeDiff, type FileTree } from '../lab/tree.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { hasVote, untilVoted } from './arbiter-life.ts';
import { untilLastMembersNoted } from './node-moments.ts';
import { TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY, SiteCustomer } from './site-customer.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const PAGE = readFileSync(new URL('../../docs/for-customers.md', import.meta.url), 'utf8');
const sectionOf = (title: string): string => PAGE.split(/^## /m).find((one) => one.startsWith(title)) ?? '';
const matches = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map(([, one = '']) => one);

/** Each `sh` block, and each command that a row of a table says to run. */
const COMMANDS = [/^```sh\n([^]*?)^```$/gm, /^\|.*(?:\||run) `([^`]+)`/gm].flatMap((pattern) =>
  matches(sectionOf('End it'), pattern),
);
const INSTALLED = matches(sectionOf('What is installed'), /`(\/[^`]+)`/g);

const CLUSTERS = ['duo', 'acme'];
const CONFIG = '/etc/corosync/corosync.conf';
const HOLD = '/etc/corosync/qdevice/umpire-hold';
const PORT = 8750;
const env = { ...TUNNELS_ON, UMPIRE_LISTEN: `0.0.0.0:${PORT}`, UMPIRE_NODES_EVERY_SECONDS: '10' };

/* acme is a restricted Proxmox cluster that calls in. duo is plain corosync with an agent, and has been moved. */
describeWorld('The page for customers', { env }, (world) => {
  let user: User, signer: Signer, site: SiteCustomer, duo: LabHost[], acme: LabHost[], duoId: string;
  const pristine = new Map<LabHost, FileTree>();
  const unused = new Set(COMMANDS);

  const commandWith = (words: string): string => {
    const [found = '', ...others] = COMMANDS.filter((command) => command.includes(words));
    expect([found !== '', others], words).toEqual([true, []]);
    unused.delete(found);
    return found;
  };
  const follow = async (words: string, nodes: readonly LabHost[], allowFailure = false): Promise<string[]> => {
    const printed: string[] = [];
    for (const node of nodes)
      printed.push((await node.run(['bash', '-c', commandWith(words)], { allowFailure })).stdout.trim());
    return printed;
  };
  const umpire = async (...args: string[]): Promise<void> => {
    const { exitCode, out, err } = await user.run(...args, '--yes');
    expect(exitCode, out + err).toBe(0);
  };
  const errorsOfPlan = async (kind: string, clusterId: string): Promise<string[]> => {
    const request = { kind, clusterId, dryRun: true };
    const plan = await world().client.post<{ findings: { code: string; severity: string }[] }>('/v1/jobs', request);
    return [...new Set(plan.findings.filter(({ severity }) => severity === 'error').map(({ code }) => code))];
  };
  const changedPaths = async (node: LabHost): Promise<string[]> =>
    treeDiff(pristine.get(node)!, await node.tree()).map((line) => line.slice(0, line.indexOf(': ')));
  const reboot = async (node: LabHost): Promise<void> => {
    await node.run('sync');
    await node.powerOff();
    await node.powerOn();
  };
  const untilQuorate = async (nodes: readonly LabHost[]): Promise<void> => {
    for (const node of nodes)
      await expect
        .poll(async () => (await node.run('corosync-quorumtool -s', { allowFailure: true })).stdout, PATIENTLY)
        .toMatch(/Nodes: +2\n[^]*Quorate: +Yes/);
  };

  beforeAll(async () => {
    const { client, inventory, lab } = world();
    user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: TOKEN });
    signer = new Signer(user.home, 'anna');
    [duo, acme] = [lab.cluster('duo').nodes, lab.cluster('acme').nodes];
    for (const node of [...duo, ...acme]) pristine.set(node, await node.tree());
    expect((await inventory.prepareArbiter()).state).toBe('done');
    duoId = await inventory.registerWithOwnKey('duo');
    expect((await inventory.onboard(duoId)).state).toBe('done');
    expect((await inventory.prepareArbiter('per-customer')).state).toBe('done');
    const agent = { reportTo: `http://10.77.0.1:${PORT}` };
    for (const [kind, options] of Object.entries({ move: { to: 'own' }, 'install-agent': agent })) {
      const job = await client.run({ kind, clusterId: duoId, options });
      expect(job.state, stepsOf(job)).toBe('done');
    }
    site = await SiteCustomer.begin(world(), 'acme');
    await site.register();
    expect((await inventory.onboard(site.clusterId)).state).toBe('done');
    await umpire('restrict', site.clusterId, '--key', signer.keyFile);
  }, 900_000);
  afterAll(() => user?.[Symbol.dispose]());

  it('lists all that is installed, and nothing else', async () => {
    const paths = (await Promise.all([...duo, ...acme].map(changedPaths))).flat();
    const isBelow = (path: string, listed: string): boolean => path === listed || path.startsWith(`${listed}/`);
    // The page names these in its text.
    const elsewhere = /\/authorized_keys$|^\/etc\/pve\/corosync.conf$/;
    const unlisted = paths.filter((path) => !elsewhere.test(path) && !INSTALLED.some((one) => isBelow(path, one)));
    expect.soft(unlisted).toEqual([]);
    const absent = INSTALLED.filter((one) => !paths.some((path) => isBelow(path, one)));
    // This arbiter has no name, so there is no address to store.
    expect(absent).toEqual(['/var/lib/umpire-supervisor']);
  });

  it('tells whether a device is held', async () => {
    await duo[0]?.run(`touch ${HOLD}`);
    expect(await follow('no hold', duo, true)).toEqual(['', 'no hold']);
    await duo[0]?.run(`rm ${HOLD}`);
  });

  it('ends windows, then all calls, then the tunnel, and the vote stays', async () => {
    await umpire('window', '--all', '--key', signer.keyFile);
    await site.untilAllowed('offboard');
    await follow('no-windows', acme);
    expect(await errorsOfPlan('offboard', site.clusterId)).not.toEqual([]);
    expect(await errorsOfPlan('rotate', site.clusterId)).toEqual([]);
    await follow('signers.off', acme);
    expect(await errorsOfPlan('rotate', site.clusterId)).not.toEqual([]);
    await follow('--now umpire-tunnel', acme);
    await expect.poll(() => follow('sport = :22', acme), PATIENTLY).toEqual(['', '']);
    expect(await Promise.all(acme.map(hasVote))).toEqual([true, true]);
  });

  it('stops the agent, removes the key and ends the logins', async () => {
    await follow('--now umpire-agent', duo);
    await follow('authorized_keys', [...duo, ...acme]);
    const logins = await follow('sport = :22', duo);
    expect(logins).toEqual(duo.map(() => expect.stringContaining('10.77.0.1')));
    for (const [at, node] of duo.entries())
      await node.run(['kill', ...matches(logins[at] ?? '', /pid=(\d+)/g)], { allowFailure: true });
    expect(await errorsOfPlan('rotate', duoId)).toEqual(['ssh_authentication_failed']);
    await expect.poll(() => follow('sport = :22', duo), PATIENTLY).toEqual(['', '']);
  });

  it('deletes no file while the cluster has its device, and leaves the last node its vote', async () => {
    const [last, other] = acme as [LabHost, LabHost];
    const changesBy = async (command: string, mayFail = false): Promise<string[]> => {
      const before = await last.tree();
      await follow(command, [last], mayFail);
      return treeDiff(before, await last.tree());
    };
    expect(await changesBy('rm -rf')).toEqual([]);
    await other.run('sync');
    await other.powerOff();
    await expect
      .poll(async () => (await last.run('corosync-quorumtool -s', { allowFailure: true })).stdout, PATIENTLY)
      .toMatch(/Nodes: +1\n[^]*Quorate: +Yes/);
    await untilLastMembersNoted(last);
    expect(await changesBy('disable --now corosync-qdevice', true)).toEqual([]);
    expect(await hasVote(last)).toBe(true);
    await other.powerOn();
    await untilVoted(acme);
  });

  it('keeps the key away after a reboot of Proxmox VE', async () => {
    await expect
      .poll(
        async () => (await acme[1]?.run('systemctl is-active pveproxy', { allowFailure: true }))?.stdout.trim(),
        PATIENTLY,
      )
      .toBe('inactive');
    for (const node of acme) {
      const { stdout } = await node.run('cat /root/.ssh/authorized_keys');
      expect([stdout.includes('ssh-ed25519'), / umpire-[0-9a-f-]{36}/.test(stdout)]).toEqual([true, false]);
    }
  });

  it('disconnects and connects again without a loss of quorum, and a reboot connects nothing', async () => {
    const all = [...duo, ...acme];
    await watched(world(), CLUSTERS, async () => {
      await follow('disable --now corosync-qdevice', all);
      await follow('enable --now corosync-qdevice', all);
      await untilVoted(all);
      await follow('disable --now corosync-qdevice', all);
    });
    await reboot(duo[1]!);
    await untilQuorate(duo);
    const connections = () =>
      world().lab.arbiter.run('ss -Htnp state established | grep -c corosync-qnetd', { allowFailure: true });
    expect((await connections()).stdout.trim()).toBe('0');
  });

  it('leaves without the provider, with quorum throughout, and no file of Umpire stays', async () => {
    const { lab } = world();
    await watched(world(), CLUSTERS, async () => {
      // The imitation of pvecm reaches no other node.
      commandWith('pvecm qdevice remove');
      await removeByStockFlow(lab, 'acme');
      const edited = withoutDevice(await duo[0]!.readFile(CONFIG));
      for (const node of duo) await node.writeFile(CONFIG, edited);
      await follow('corosync-cfgtool -R', duo.slice(0, 1));
      await follow('rm -rf', [...duo, ...acme]);
    });
    for (const node of [...duo, ...acme]) {
      expect((await node.run('corosync-quorumtool -s')).stdout).toMatch(/Expected votes: +2\n/);
      expect((await changedPaths(node)).filter((path) => path.includes('umpire'))).toEqual([]);
      const { stdout } = await node.run("systemctl list-units --no-legend --state=active 'umpire-*'");
      expect(matches(stdout, /(umpire-(?!lab-)\S+)/g)).toEqual([]);
    }
    await reboot(duo[1]!);
    await untilQuorate(duo);
  });

  it('has no command that was not run', () => expect([...unused]).toEqual([]));
});
