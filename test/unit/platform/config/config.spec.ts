import { describe, expect, it } from 'vitest';
import { readConfig, type Config } from '../../../../src/platform/config/config.ts';

const config = (env: Record<string, string>): Config => {
  const read = readConfig(env);
  if (!read.ok) throw new Error(read.problems.join('; '));
  return read.config;
};

const problems = (env: Record<string, string>): readonly string[] => {
  const read = readConfig(env);
  return read.ok ? [] : read.problems;
};

describe('the configuration', () => {
  it('takes links to other systems, but only to web pages', () => {
    for (const separator of [',', ', ', ' '])
      expect(
        config({ UMPIRE_REF_LINKS: `PSA=https://psa.example/?a=1,2&id={id}${separator}crm=http://crm.example/{id}` })
          .referenceLinks,
      ).toEqual({ psa: 'https://psa.example/?a=1,2&id={id}', crm: 'http://crm.example/{id}' });
    for (const UMPIRE_REF_LINKS of ['psa=javascript:alert({id})', 'psa=https://{id}/', 'psa=https://psa.example/'])
      expect(problems({ UMPIRE_REF_LINKS })).toEqual([expect.stringContaining('must be SYSTEM=URL')]);
  });

  it('takes the public address as an origin, and refuses one with a path', () => {
    expect(config({ UMPIRE_PUBLIC_URL: 'HTTPS://Umpire.example:443/' }).publicUrl).toBe('https://umpire.example');
    for (const UMPIRE_PUBLIC_URL of ['umpire.example', 'https://msp.example/umpire'])
      expect(readConfig({ UMPIRE_PUBLIC_URL })).toMatchObject({
        problems: [expect.stringContaining('without a path')],
      });
  });

  it('has a default for every variable', () => {
    expect(config({})).toEqual({
      dataDirectory: './data',
      listen: { host: '127.0.0.1', port: 8750 },
      publicUrl: null,
      referenceLinks: {},
      arbiterTestsCron: '17 3 * * *',
      resumesJobs: true,
      startFrozen: 'auto',
      backups: { directory: 'data/backups', everyHours: 24, days: 14 },
      runsAs: 'program',
      adminToken: null,
      kekFile: 'data/kek',
      pkcs11: null,
      databaseUrl: null,
      redisUrl: null,
      role: 'all',
      webhookAllow: [],
      customerRanges: { allow: [], deny: [] },
      smtp: null,
      access: {
        requestsPerMinute: 1_200,
        lockAfter: 10,
        trustProxy: [],
        requireApproval: [],
        metricsAllow: [],
      },
      oidc: null,
      heartbeat: null,
      tls: null,
      tunnels: null,
      brand: { color: '#1d5c7c', logo: null },
      cadence: { arbiterEveryMs: 5_000, nodesEveryMs: 60_000 },
      qnetdPorts: [5410, 5909],
      rotations: { perArbiter: 4, perCustomer: 2 },
      readingsDays: 7,
      transitionsDays: 1826,
      audit: { checkpointEvery: 1_000, checkpointDirectory: null },
      reportsDays: 400,
      reportsIssuer: null,
    });
  });

  it('runs the tunnel server at the port that nodes call, unless another place or process is named', () => {
    const address = { UMPIRE_TUNNEL_ADDRESS: 'Umpire.example' };
    expect(config(address).tunnels).toEqual({
      address: { host: 'umpire.example', port: 443 },
      key: 'first',
      server: { runs: 'here', port: 443 },
    });
    expect(config({ UMPIRE_TUNNEL_ADDRESS: '[2001:db8::1]:2222' }).tunnels?.server.port).toBe(2222);
  });

  it('opens the private port only with several processes, and never takes the public one for it', () => {
    const address = { UMPIRE_TUNNEL_ADDRESS: 'umpire.example' };
    const serverWith = (env: Record<string, string>) => config({ ...address, ...env }).tunnels?.server;
    expect(serverWith({ UMPIRE_TUNNEL_SERVER: 'api' })).toEqual({ runs: 'elsewhere', host: 'api', port: 8751 });
    const own = { UMPIRE_TUNNEL_LISTEN: '0.0.0.0:2222' };
    const here = { runs: 'here', host: '0.0.0.0', port: 2222 };
    expect(serverWith(own)).toEqual(here);
    expect(serverWith({ ...own, UMPIRE_TUNNEL_SERVER: 'api' })).toEqual({ ...here, forProcesses: { port: 8751 } });
    const api = { ...own, UMPIRE_ROLE: 'api', DATABASE_URL: 'postgres://a/b' };
    expect(serverWith(api)).toEqual({ ...here, forProcesses: { port: 8751 } });
    const narrow = { ...own, UMPIRE_TUNNEL_SERVER: '[fd00::1]', UMPIRE_TUNNEL_PRIVATE_PORT: '9000' };
    expect(serverWith(narrow)).toEqual({ ...here, forProcesses: { host: 'fd00::1', port: 9000 } });
  });

  it.each([
    [{ UMPIRE_TUNNEL_ADDRESS: 'https://umpire.example' }, 'UMPIRE_TUNNEL_ADDRESS must be NAME'],
    [{ UMPIRE_TUNNEL_ADDRESS: "a';id:22" }, 'UMPIRE_TUNNEL_ADDRESS must be NAME'],
    [{ UMPIRE_TUNNEL_ADDRESS: 'a.example', UMPIRE_TUNNEL_SERVER: 'api:2222' }, 'without a port'],
    [{ UMPIRE_TUNNEL_ADDRESS: 'a.example', UMPIRE_TUNNEL_SERVER: 'http://api' }, 'UMPIRE_TUNNEL_SERVER must be a name'],
    [{ UMPIRE_TUNNEL_LISTEN: '0.0.0.0:443' }, 'UMPIRE_TUNNEL_ADDRESS must be set'],
    [{ UMPIRE_TUNNEL_ADDRESS: 'a.example', UMPIRE_ROLE: 'api', DATABASE_URL: 'postgres://a/b' }, 'in the one process'],
  ])('refuses the tunnel settings %o', (env, problem) => {
    expect(problems(env)).toEqual([expect.stringContaining(problem)]);
  });

  it('treats an empty value as unset', () => {
    expect(config({ UMPIRE_DATA: '', DATABASE_URL: '', UMPIRE_ADMIN_TOKEN: '', UMPIRE_ROLE: '' })).toEqual(config({}));
  });

  it('makes no backups only if it is told so', () => {
    expect(config({ UMPIRE_BACKUP_DIR: '' }).backups).not.toBeNull();
    expect(config({ UMPIRE_BACKUP_DIR: 'off' }).backups).toBeNull();
  });

  it('keeps the key in the data directory by default', () => {
    expect(config({ UMPIRE_DATA: '/srv/umpire' }).kekFile).toBe('/srv/umpire/kek');
    expect(config({ UMPIRE_DATA: '/srv/umpire', UMPIRE_KEK_FILE: '/run/kek' }).kekFile).toBe('/run/kek');
  });

  it.each([
    ['0.0.0.0:80', '0.0.0.0', 80],
    ['[::1]:8750', '::1', 8750],
    ['umpire.example:0', 'umpire.example', 0],
    ['127.0.0.1:65535', '127.0.0.1', 65535],
  ])('listens on %s', (text, host, port) => {
    expect(config({ UMPIRE_LISTEN: text }).listen).toEqual({ host, port });
  });

  it.each(['8750', ':8750', '127.0.0.1', '127.0.0.1:65536', '::1:8750', '[::1]', 'a b:80', '127.0.0.1:x'])(
    'refuses to listen on "%s"',
    (text) => {
      expect(problems({ UMPIRE_LISTEN: text })).toEqual([expect.stringMatching(/^UMPIRE_LISTEN must be ADDRESS:PORT/)]);
    },
  );

  it('reads polling intervals in whole seconds', () => {
    const { cadence } = config({ UMPIRE_ARBITER_EVERY_SECONDS: '10', UMPIRE_NODES_EVERY_SECONDS: '3600' });
    expect(cadence).toEqual({ arbiterEveryMs: 10_000, nodesEveryMs: 3_600_000 });
  });

  it.each(['0', '301', '1.5', '-5', '5s', 'Infinity', ''.padEnd(9, '1')])(
    'refuses a polling interval of "%s" seconds',
    (text) => {
      expect(problems({ UMPIRE_ARBITER_EVERY_SECONDS: text })).toEqual([
        'UMPIRE_ARBITER_EVERY_SECONDS must be a whole number of seconds from 1 to 300',
      ]);
    },
  );

  it.each(['postgres://u:p@db.example/umpire', 'postgresql://u@localhost/umpire?host=/run/postgresql'])(
    'accepts %s as a database',
    (url) => {
      expect(config({ DATABASE_URL: url }).databaseUrl).toBe(url);
    },
  );

  it('sets how many days readings and transitions are kept', () => {
    const kept = config({ UMPIRE_READINGS_DAYS: '30', UMPIRE_TRANSITIONS_DAYS: '365' });
    expect(kept).toMatchObject({ readingsDays: 30, transitionsDays: 365 });
  });

  it('sets how many rotations run at once', () => {
    expect(config({}).rotations).toEqual({ perArbiter: 4, perCustomer: 2 });
    const told = { UMPIRE_ROTATIONS_PER_ARBITER: '10', UMPIRE_ROTATIONS_PER_CUSTOMER: '1' };
    expect(config(told).rotations).toEqual({ perArbiter: 10, perCustomer: 1 });
    for (const text of ['0', '101', 'all', '-1'])
      expect(problems({ UMPIRE_ROTATIONS_PER_ARBITER: text })).toEqual([
        expect.stringMatching(/^UMPIRE_ROTATIONS_PER_ARBITER must be/),
      ]);
  });

  it.each(['0', '-1', '1.5', 'a week', '99999'])('does not keep readings for "%s" days', (text) => {
    expect(problems({ UMPIRE_READINGS_DAYS: text })).toEqual([expect.stringMatching(/^UMPIRE_READINGS_DAYS must be/)]);
  });

  it('reports all problems at once, each with its variable', () => {
    const all = problems({
      UMPIRE_LISTEN: 'nowhere',
      UMPIRE_ADMIN_TOKEN: 'short',
      DATABASE_URL: 'mysql://db',
      REDIS_URL: 'http://redis',
      UMPIRE_ROLE: 'boss',
    });
    const names = ['UMPIRE_LISTEN', 'UMPIRE_ADMIN_TOKEN', 'DATABASE_URL', 'REDIS_URL', 'UMPIRE_ROLE'];
    for (const name of names) expect(all.filter((problem) => problem.startsWith(name))).toHaveLength(1);
    expect(all).toHaveLength(names.length);
  });

  it('never quotes a value that may be secret', () => {
    const told = problems({ UMPIRE_ADMIN_TOKEN: 'hunter2 hunter2', DATABASE_URL: 'mysql://u:hunter2@db' }).join('\n');
    expect(told).not.toContain('hunter2');
    expect(told).toContain('UMPIRE_ADMIN_TOKEN');
    expect(told).toContain('DATABASE_URL');
  });

  it.each(['api', 'worker'])('in the role %s needs a database that processes can share, and nothing else', (role) => {
    expect(problems({ UMPIRE_ROLE: role })).toEqual([expect.stringContaining('DATABASE_URL must be set')]);
    expect(config({ UMPIRE_ROLE: role, DATABASE_URL: 'postgres://db/umpire' }).role).toBe(role);
  });
});
