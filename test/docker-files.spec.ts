import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseEnv } from 'node:util';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { SETTING_NAMES } from '../src/platform/config/config.ts';
import { AllowedRanges } from '../src/platform/outgoing/addresses.ts';
import { PROJECT } from './machine/build.ts';

/* What `e2e/manual-containers` does not show: it makes its own base images, starts neither Prometheus nor Grafana, and uses few settings. */

interface Service {
  readonly env_file?: string;
  readonly environment?: Record<string, string>;
  readonly ports?: string[];
  readonly networks?: string[] | Record<string, { ipv4_address: string }>;
}

interface Compose {
  readonly services: Record<'api' | 'worker' | 'postgres' | 'prometheus' | 'grafana', Service>;
  readonly networks: { monitoring: { ipam: { config: [{ subnet: string; ip_range: string }] } } };
  readonly configs: Record<string, { file: string }>;
}

const DOCKER = join(PROJECT, 'docker');
const textOf = (name: string): string => readFileSync(join(DOCKER, name), 'utf8');

const { services, networks, configs } = parse(textOf('compose.yaml'), { merge: true }) as Compose;
const ROLES = ['api', 'worker'] as const;

describe('the Dockerfile', () => {
  it('builds on the Node that the service is tested on', () => {
    const major = /\d+/.exec(JSON.parse(textOf('../package.json')).engines.node)?.[0];
    expect(textOf('Dockerfile').match(/(?<=^FROM )[^-]+/gm)).toEqual([`node:${major}`, `node:${major}`]);
  });
});

describe('the compose file', () => {
  it.each(ROLES)('lets .env override every setting of the %s, except the role', (role) => {
    const { env_file: file, environment = {} } = services[role];
    const fixed = Object.entries(environment).filter(([name, value]) => !value.startsWith(`\${${name}:`));
    expect([file, fixed]).toEqual(['.env', [['UMPIRE_ROLE', role]]]);
  });

  it('has only examples of settings that exist', () => {
    const examples = Object.keys(parseEnv(textOf('.env.example').replaceAll('# UMPIRE_', 'UMPIRE_')));
    expect(examples.filter((name) => !SETTING_NAMES.includes(name))).toEqual(['POSTGRES_PASSWORD']);
  });

  it('publishes ports on loopback only', () => {
    const ports = Object.values(services).flatMap((service) => service.ports ?? []);
    expect(ports.filter((port) => !port.startsWith('127.0.0.1:'))).toEqual([]);
  });

  it('mounts only files that exist', () => {
    expect(Object.values(configs).filter(({ file }) => !existsSync(join(DOCKER, file)))).toEqual([]);
  });

  it('lets only Prometheus scrape without a token, at an address that no other container can get', () => {
    const { monitoring } = services.prometheus.networks as { monitoring: { ipv4_address: string } };
    const address = monitoring.ipv4_address;
    const [{ subnet, ip_range: dynamicRange }] = networks.monitoring.ipam.config;
    expect(new AllowedRanges([subnet]).has(address)).toBe(true);
    expect(new AllowedRanges([dynamicRange]).has(address)).toBe(false);
    for (const role of ROLES)
      expect(services[role].environment?.['UMPIRE_METRICS_ALLOW']).toBe(`\${UMPIRE_METRICS_ALLOW:-${address}/32}`);
  });

  it('has Prometheus scrape each process of the service', () => {
    expect(parse(textOf('prometheus/prometheus.yml'))).toMatchObject({
      scrape_configs: [{ static_configs: [{ targets: ROLES.map((role) => `${role}:8750`) }] }],
    });
  });
});
