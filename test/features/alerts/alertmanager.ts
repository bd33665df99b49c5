import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { freePort } from '../../machine/free-port.ts';

export interface FiringAlert {
  readonly labels: Readonly<Record<string, string>>;
  readonly annotations: Readonly<Record<string, string>>;
  readonly generatorURL?: string;
}

/** Debian's Alertmanager on loopback, with the route for the watchdog that docs/how-to/alerts.md#watch-umpire-itself shows. */
export const startAlertmanager = async (phonePort: number, port?: number) => {
  const address = `127.0.0.1:${port ?? (await freePort())}`;
  const directory = mkdtempSync(join(tmpdir(), 'umpire-alertmanager-'));
  const watchdog = {
    matchers: ['alertname=UmpireWatchdog'],
    receiver: 'phone',
    group_wait: '0s',
    group_interval: '1s',
  };
  const phone = { name: 'phone', webhook_configs: [{ url: `http://127.0.0.1:${phonePort}/`, send_resolved: true }] };
  const config = { route: { receiver: 'nobody', routes: [watchdog] }, receivers: [{ name: 'nobody' }, phone] };
  writeFileSync(join(directory, 'config.yml'), JSON.stringify(config));
  const flags = [
    `--config.file=${directory}/config.yml`,
    `--storage.path=${directory}`,
    `--web.listen-address=${address}`,
  ];
  const child = spawn('prometheus-alertmanager', [...flags, '--cluster.listen-address='], { stdio: 'ignore' });
  await once(child, 'spawn');
  const url = `http://${address}`;
  while (
    !(await fetch(`${url}/-/ready`).then(
      ({ ok }) => ok,
      () => false,
    ))
  ) {
    if (child.exitCode !== null) throw new Error('Alertmanager did not start');
    await wait(50);
  }
  return {
    url,
    firing: async () => (await (await fetch(`${url}/api/v2/alerts`)).json()) as FiringAlert[],
    stop: async (): Promise<void> => {
      child.kill('SIGKILL');
      await once(child, 'exit');
      rmSync(directory, { recursive: true });
    },
  };
};
