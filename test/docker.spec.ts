import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { SETTING_NAMES } from '../src/platform/config/config.ts';
import { AllowedRanges } from '../src/platform/webhook/addresses.ts';

const ROOT = join(import.meta.dirname, '..');
const textOf = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const all = (text: string, pattern: RegExp): string[] => [...text.matchAll(pattern)].map((match) => match[1] ?? '');

const COMPOSE = textOf('docker/compose.yaml');
const READ = SETTING_NAMES;

/** The text under a key of the compose file at this depth, with two spaces per level. */
const under = (key: string, depth: number): string => {
  const indent = ' '.repeat(depth * 2);
  const block = new RegExp(String.raw`^${indent}${key}:[^\n]*\n((?:${indent} [^\n]*\n|\n)*)`, 'm').exec(COMPOSE);
  return block?.[1] ?? '';
};

describe('the compose file', () => {
  const services = all(under('services', 0), /^ {2}([a-z]+):$/gm);

  it('has an api, a worker and their database', () => {
    expect(services).toEqual(['api', 'worker', 'postgres', 'prometheus', 'grafana']);
    for (const role of ['api', 'worker']) expect(under(role, 1)).toContain(`UMPIRE_ROLE: ${role}\n`);
  });

  it('sets only variables that the service reads', () => {
    const set = [under('x-umpire', 0), under('api', 1), under('worker', 1)].flatMap((text) =>
      all(text, /^ +([A-Z_]{3,}):/gm),
    );
    expect(set.length).toBeGreaterThan(5);
    expect(set.filter((name) => !READ.includes(name))).toEqual([]);
  });

  it('gives both roles one database and one key, as those roles require', () => {
    expect(all(under('environment', 1), /^ +([A-Z_]+):/gm)).toEqual([
      'DATABASE_URL',
      'UMPIRE_KEK_FILE',
      'UMPIRE_METRICS_ALLOW',
    ]);
    for (const role of ['api', 'worker']) expect(under(role, 1)).toMatch(/<<: \*umpire[^]*<<: \*environment/);
  });

  it('passes on the settings in .env, whose examples the service reads', () => {
    expect(under('x-umpire', 0)).toContain('env_file: .env\n');
    const overriding = [...COMPOSE.matchAll(/^ +(UMPIRE_\w+|\w+_URL): (?!\$\{\1:)/gm)].map(([, name]) => name);
    expect(new Set(overriding)).toEqual(new Set(['UMPIRE_ROLE']));
    const examples = all(textOf('docker/.env.example'), /^# ([A-Z_]+)=/gm);
    expect(examples).toContain('UMPIRE_SMTP_URL');
    expect(READ).toEqual(expect.arrayContaining(examples));
  });

  it('refers only to hosts, volumes and secrets that it defines', () => {
    const hosts = all(COMPOSE, /@([a-z]+):\d+/g);
    expect(hosts).toEqual(['postgres']);
    expect(all(COMPOSE, /volumes: \['([a-z]+):/g)).toEqual(all(under('volumes', 0), /^ {2}([a-z]+):/gm));
    expect(all(COMPOSE, /secrets: \[([a-z]+)\]/g)).toEqual(all(under('secrets', 0), /^ {2}([a-z]+):/gm));
  });

  it('contains no secret, and its example lists each one that it needs', () => {
    const asked = new Set(all(COMPOSE, /\$\{([A-Z_]+):\?/g));
    expect(asked).toEqual(new Set(all(textOf('docker/.env.example'), /^([A-Z_]+)=$/gm)));
    expect(all(COMPOSE, /(?:PASSWORD|TOKEN): (\S)/g).every((first) => first === '$')).toBe(true);
    expect(textOf('docker/.gitignore').split('\n')).toEqual(expect.arrayContaining(['.env', 'secrets/']));
  });

  it('publishes the api and the dashboard on loopback only', () => {
    expect(all(COMPOSE, /ports: \[(.+)\]/g)).toEqual([`'127.0.0.1:8750:8750'`, `'127.0.0.1:3000:3000'`]);
  });

  it('starts Prometheus and Grafana only on request, with files that exist', () => {
    for (const service of ['prometheus', 'grafana']) expect(under(service, 1)).toContain('profiles: [monitoring]\n');
    for (const service of ['api', 'worker', 'postgres']) expect(under(service, 1)).not.toContain('profiles:');
    const files = all(under('configs', 0), /file: \.\/(\S+)/g);
    expect(files.length).toBeGreaterThan(4);
    expect(files.filter((file) => !existsSync(join(ROOT, 'docker', file)))).toEqual([]);
    const named = all(under('configs', 0), /^ {2}([a-z-]+):$/gm);
    expect(all(COMPOSE, /- source: (\S+)/g)).toEqual(named);
  });

  it('exposes the fleet metrics only to its Prometheus, which has a reserved address', () => {
    const [address = ''] = all(under('prometheus', 1), /ipv4_address: ([\d.]+)/g);
    expect(all(COMPOSE, /UMPIRE_METRICS_ALLOW:-(\S+)\}/g)).toEqual([`${address}/32`]);
    const [subnet = '', others = ''] = ['subnet', 'ip_range'].flatMap((name) =>
      all(under('networks', 0), new RegExp(`${name}: ([\\d./]+)`, 'g')),
    );
    expect([subnet, others].map((range) => new AllowedRanges([range]).has(address))).toEqual([true, false]);
    expect(under('x-umpire', 0)).toContain('networks: [default, monitoring]\n');
  });

  it('has Prometheus scrape each process of the service, on the port that it listens on', () => {
    const [targets = ''] = all(textOf('docker/prometheus/prometheus.yml'), /targets: \[(.+)\]/g);
    expect(all(targets, /'([^']+)'/g)).toEqual(['api:8750', 'worker:8750']);
  });
});
