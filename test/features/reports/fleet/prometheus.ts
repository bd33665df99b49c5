import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import supertest from 'supertest';
import { onTestFinished } from 'vitest';
import { PROJECT } from '../../../machine/build.ts';
import { freePort } from '../../../machine/free-port.ts';

/** A real Prometheus with the shipped rules, which scrapes this service every second until the test ends. */
export const startPrometheus = async (url: string) => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-prometheus-'));
  const config = {
    global: { scrape_interval: '1s', evaluation_interval: '1s' },
    rule_files: [join(PROJECT, 'docker/prometheus/umpire.rules.yml')],
    scrape_configs: [{ job_name: 'umpire', static_configs: [{ targets: [new URL(url).host] }] }],
  };
  writeFileSync(join(folder, 'config.yml'), JSON.stringify(config));
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [`--config.file=${folder}/config.yml`, `--storage.tsdb.path=${folder}/data`];
  const prometheus = spawn('prometheus', [...flags, `--web.listen-address=${address}`], { stdio: 'ignore' });
  onTestFinished(async () => {
    prometheus.kill('SIGKILL');
    await once(prometheus, 'exit');
    rmSync(folder, { recursive: true });
  });
  const api = supertest(`http://${address}/api/v1`);
  const rules = async (): Promise<{ health: string; state?: string }[]> =>
    (await api.get('/rules').expect(200)).body.data.groups.flatMap((group: { rules: unknown }) => group.rules);
  const resultOf = async (query: string): Promise<unknown[]> =>
    (await api.get('/query').query({ query }).expect(200)).body.data.result;
  return { rules, resultOf };
};
