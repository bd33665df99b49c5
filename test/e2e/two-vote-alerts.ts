import { expect, vi } from 'vitest';
import { IN_A_SHELL, User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { quotedIn } from './advice.ts';
import type { Finding } from './client.ts';
import type { AlertView } from './watched-alerts.ts';
import type { World } from './world.ts';

const OTHER_QNETD = 5999;
const HOLD = '/etc/corosync/qdevice/umpire-hold';
const RULES = ['split_brain', 'two_qnetds', 'device_held'];
export const PATIENCE = { timeout: 120_000, interval: 200 };

interface Alert extends AlertView {
  readonly severity: string;
  readonly summary: string;
}

/** It has the same CA as the first one, like the old host after a promotion. */
export const startOtherQnetd = (arbiter: LabHost) =>
  arbiter.run(
    `systemd-run -q --unit other corosync-qnetd -f -p ${OTHER_QNETD} -S lock_file=/run/other.pid,local_socket_file=/run/other.sock`,
  );

export const useOtherQnetd = (node: LabHost) =>
  node.run(`corosync-cmapctl -s quorum.device.net.port str ${OTHER_QNETD} && systemctl restart corosync-qdevice`);

/** As a hand-over leaves it, five minutes later. */
export const hold = (node: LabHost) => node.run(`touch -d '5 minutes ago' ${HOLD} && systemctl stop corosync-qdevice`);

/** What the person on call sees of the alerts about two votes, and types. Clusters go by their names in the lab. */
export const twoVoteAlerts = (world: () => World, idOf: (cluster: string) => string) => {
  const vote = (cluster: string) => world().client.vote(idOf(cluster));

  const alertsOf = async (cluster: string, query = ''): Promise<Alert[]> => {
    const { items } = await world().client.get<{ items: Alert[] }>(`/v1/alerts?clusterId=${idOf(cluster)}${query}`);
    return items.filter(({ rule }) => RULES.includes(rule));
  };

  const opened = (cluster: string, rule: string): Promise<Alert & { readonly finding: Finding }> =>
    vi.waitFor(async () => {
      const alerts = await alertsOf(cluster, '&state=open');
      const alert = alerts.find((one) => one.rule === rule);
      const [finding] = alert?.findings ?? [];
      return alert && finding ? { ...alert, finding } : expect.fail(`no ${rule} among ${JSON.stringify(alerts)}`);
    }, PATIENCE);

  const untilWell = (cluster: string) =>
    vi.waitFor(async () => {
      expect((await vote(cluster)).state).toBe('ok');
      expect(await alertsOf(cluster, '&state=open')).toEqual([]);
    }, PATIENCE);

  /** Runs a line in a shell, as a person who copies it would. */
  const type = async (line: string) => {
    const { client } = world();
    using user = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token }, IN_A_SHELL);
    return await user.run(line);
  };

  const repair = async (finding: Finding | null): Promise<void> => {
    const { exitCode, out, err } = await type(`${finding && quotedIn(finding)} -y`);
    expect(exitCode, out + err).toBe(0);
  };

  const resolveAtOnce = async (): Promise<void> => {
    const { client } = world();
    for (const rule of RULES) {
      const { enabled, severity, afterSeconds } = (await client.ask('GET', `/v1/alert-rules/${rule}`)).body;
      await client.ask('PUT', `/v1/alert-rules/${rule}`, { enabled, severity, afterSeconds, resolveAfterSeconds: 0 });
    }
  };

  return { vote, alertsOf, opened, untilWell, type, repair, resolveAtOnce };
};
