import { beforeAll, describe, expect, it, vi } from 'vitest';
import { COMMAND, User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { quotedIn } from './advice.ts';
import type { Finding } from './client.ts';
import type { AlertView } from './watched-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

const PORT = 8750;
const OTHER_QNETD = 5999;
const HOLD = '/etc/corosync/qdevice/umpire-hold';
const PATIENCE = { timeout: 120_000, interval: 200 };
const RULES = ['split_brain', 'two_qnetds', 'device_held'];
const SHELL = [
  'sh',
  '-c',
  'node=$0 command=$1; umpire() { "$node" "$command" "$@"; }; eval "$2"',
  process.execPath,
  COMMAND,
];

interface Alert extends AlertView {
  readonly severity: string;
  readonly summary: string;
}

const useOtherQnetd = (node: LabHost) =>
  node.run(`corosync-cmapctl -s quorum.device.net.port str ${OTHER_QNETD} && systemctl restart corosync-qdevice`);

/** As a hand-over leaves it, five minutes later. */
const hold = (node: LabHost) => node.run(`touch -d '5 minutes ago' ${HOLD} && systemctl stop corosync-qdevice`);

describeWorld('Alerts about two votes (invariant 32)', { env: { UMPIRE_LISTEN: `0.0.0.0:${PORT}` } }, (world) => {
  const ids = new Map<string, string>();
  const idOf = (cluster: string): string => ids.get(cluster) ?? '';

  const alertsOf = async (cluster: string, query = ''): Promise<Alert[]> => {
    const { items } = await world().client.get<{ items: Alert[] }>(`/v1/alerts?clusterId=${idOf(cluster)}${query}`);
    return items.filter(({ rule }) => RULES.includes(rule));
  };
  const opened = (cluster: string, rule: string): Promise<Alert & { readonly finding: Finding }> =>
    vi.waitFor(async () => {
      const alert = (await alertsOf(cluster, '&state=open')).find((one) => one.rule === rule);
      const [finding] = alert?.findings ?? [];
      return alert && finding
        ? { ...alert, finding }
        : expect.fail(`no ${rule}: ${JSON.stringify(await vote(cluster))}`);
    }, PATIENCE);
  const vote = (cluster: string) => world().client.vote(idOf(cluster));
  const untilWell = (cluster: string) =>
    vi.waitFor(async () => {
      expect((await vote(cluster)).state).toBe('ok');
      expect(await alertsOf(cluster, '&state=open')).toEqual([]);
    }, PATIENCE);

  /** Runs a line in a shell, as a person who copies it would. */
  const type = async (line: string) => {
    const { client } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, SHELL);
    return await user.run(line);
  };
  const repair = async (finding: Finding): Promise<void> => {
    const { exitCode, out, err } = await type(`${quotedIn(finding)} -y`);
    expect(exitCode, out + err).toBe(0);
  };

  beforeAll(async () => {
    const { inventory, client, lab } = world();
    expect((await inventory.prepareArbiter()).state).toBe('done');
    // It has the same CA, like the old host after a promotion.
    await lab.arbiter.run(
      `systemd-run -q --unit other corosync-qnetd -f -p ${OTHER_QNETD} -S lock_file=/run/other.pid,local_socket_file=/run/other.sock`,
    );
    await Promise.all(
      lab.clusters.map(async ({ name }) => {
        ids.set(name, await inventory.register(name));
        const job = await inventory.onboard(idOf(name));
        expect(job.state, stepsOf(job)).toBe('done');
        await untilWell(name);
      }),
    );
    for (const rule of RULES) {
      const { body } = await client.ask('GET', `/v1/alert-rules/${rule}`);
      const { enabled, severity, afterSeconds } = body;
      await client.ask('PUT', `/v1/alert-rules/${rule}`, { enabled, severity, afterSeconds, resolveAfterSeconds: 0 });
    }
    const to = new Date(Date.now() + 3_600_000).toISOString();
    const window = { customerId: inventory.customerId, from: new Date().toISOString(), to, reason: 'new switches' };
    await client.post('/v1/maintenance-windows', window);
  });

  describe.concurrent('even during maintenance', () => {
    it('name the side to stop in a split brain, which the printed command does', async () => {
      const { lab } = world();
      await useOtherQnetd(lab.host('duo-1'));
      await opened('duo', 'two_qnetds');
      await lab.partition(['duo-1'], ['duo-2']);
      const { severity, summary, finding } = await opened('duo', 'split_brain');
      expect([severity, summary]).toEqual(['critical', 'Cluster duo has a split brain. Stop duo-1 now.']);
      expect(finding.code).toBe('two_quorate_partitions');
      expect((await type('umpire vote duo')).out).toMatch(/^✖ lost[^]*Split brain: stop duo-1 now/);
      expect((await type('umpire status')).out).toMatch(/✖ lost +duo .*Split brain: stop duo-1 now/);
      await lab.host('duo-1').run(quotedIn(finding) ?? '', { allowFailure: true });
      await vi.waitFor(async () => expect(await lab.host('duo-1').pid()).toBeNull(), PATIENCE);
      await lab.rejoin(['duo-1'], ['duo-2']);
      await lab.host('duo-1').powerOn();
      await untilWell('duo');
    });

    it('report nodes on two qnetds and a held device, which the printed command repairs', async () => {
      const node = world().lab.host('pair-2');
      await useOtherQnetd(node);
      const { severity, finding } = await opened('pair', 'two_qnetds');
      expect(severity).toBe('critical');
      expect(finding).toMatchObject({ code: 'nodes_on_two_qnetds', params: { stop: ['pair-2'], keep: ['pair-1'] } });
      await repair(finding);
      await untilWell('pair');

      await hold(node);
      const held = await opened('pair', 'device_held');
      expect(JSON.stringify(await vote('pair'))).not.toContain('systemctl start corosync-qdevice');
      await repair(held.finding);
      await untilWell('pair');
    });

    it('come from agents when the service cannot reach the nodes', async () => {
      const { lab, client } = world();
      const options = { reportTo: `http://10.77.0.1:${PORT}` };
      const job = await client.run({ kind: 'install-agent', clusterId: idOf('far'), options });
      expect(job.state, stepsOf(job)).toBe('done');
      for (const name of ['far-1', 'far-2']) await lab.refuse(name, 22);
      await useOtherQnetd(lab.host('far-2'));
      await lab.partition(['far-1'], ['far-2']);
      expect((await opened('far', 'split_brain')).summary).toContain('Stop far-2 now');
      await hold(lab.host('far-2'));
      await opened('far', 'device_held');
    });

    it('stay silent while the node with the vote is cut off, and both nodes say "Quorate: Yes" for a while', async () => {
      const { lab } = world();
      await lab.partition(['calm-1'], ['calm-2', 'arbiter']);
      const codes = async () => (await vote('calm')).findings.map(({ code }) => code);
      await expect.poll(codes, PATIENCE).toContain('node_inquorate');
      await lab.rejoin(['calm-1'], ['calm-2', 'arbiter']);
      await untilWell('calm');
      expect(await alertsOf('calm')).toEqual([]);
    });
  });
});
