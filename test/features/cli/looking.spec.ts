/** @module-tag thorough */
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { Customer } from '../../../src/customers/customer.entity.ts';
import { VERSION } from '../../../src/platform/version.ts';
import { Relay } from '../../cli/relay.ts';
import { COMMAND, User } from '../../cli/user.ts';
import { ADMIN_TOKEN, TestClock } from '../app.ts';
import { startFleetApp, type FleetApp } from '../overview/fleet-app.ts';

describe('the umpire command on a small fleet', () => {
  let app: FleetApp;
  let user: User;
  beforeAll(async () => {
    const clock = new TestClock();
    clock.advance(Date.now() - clock.now());
    app = await startFleetApp(undefined, { clock });
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
    vi.restoreAllMocks();
  });

  it('status says what needs attention, most urgent first', async () => {
    const { exitCode, out } = await user.run('status');
    expect(exitCode).toBe(1);
    expect(out).toMatch(
      /^2 of 4 clusters need attention\n1 cluster has no vote.*\n\nSpedition Krüger\/pve .*\n {2}Cluster pve has too few votes/,
    );
    expect(out).toMatch(/Bäckerei Hansen\/hansen-pve .*\n.*\n {2}What to do: /);
  });

  it('status --watch shows a change by itself', async () => {
    const watching = user.start('status', '--watch');
    await watching.says(/2 of 4/);
    await app.vote('Spedition Krüger/lager-nord', 'at-risk');
    await watching.says(/3 of 4/);
    await watching.stop();
    await app.vote('Spedition Krüger/lager-nord', 'ok');
  });

  it.each(['24.16.0', '26.7.0', '27.0.0'])('says in one sentence that it does not run on Node %s', async (version) => {
    const other = user.file(
      'other-node.cjs',
      `Object.defineProperty(process.versions, 'node', { value: '${version}' });`,
    );
    using onOther = new User({ ...user.env, NODE_OPTIONS: `--require ${other}` });
    const err = `Umpire needs Node.js 26 (26.8 or later), but this is ${version}.
`;
    expect(await onOther.run('status')).toMatchObject({ exitCode: 3, out: '', err });
  });

  it('clusters filters, and prints names, CSV or JSON', async () => {
    expect((await user.run('clusters', '--customer', 'sped', '--state', 'ok', '-q')).out).toBe(
      'Spedition Krüger/lager-nord\n',
    );
    expect((await user.run('clusters', '--customer', 'sped')).out).toMatch(
      /^CUSTOMER +STATE +NAME .*\nSpedition Krüger /,
    );
    expect((await user.run('clusters', 'lab', '--csv')).out).toBe(
      'customer,state,name,vote,since,arbiter,tags\nBäckerei Hansen,registered,hansen-lab,,,arb-fra-1,\n',
    );
    expect(await user.json('clusters', '--arbiter', '192.0.2.2')).toMatchObject({ total: 5 });
    expect((await user.run('arbiters', '-q')).out).toBe('arb-fra-1\n');
  });

  it('check is a monitoring plugin, and any error of its own is unknown', async () => {
    const all = await user.run('check');
    expect([all.exitCode, all.out.split('\n')[0]]).toEqual([
      2,
      'UMPIRE CRITICAL - 1 lost, 1 at risk of 4 clusters | ok=2;;;0;4 at_risk=1;0;;0;4 lost=1;;0;0;4 unknown=0;;;0;4',
    ]);
    expect((await user.run('check', '--customer', 'Bäckerei Hansen')).exitCode).toBe(1);
    expect(await user.run('check', 'hansne')).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/^UMPIRE UNKNOWN - No cluster/),
    });
    for (const timeout of [['-t', '600'], ['--timeout', '600'], ['--timeout=10m']])
      expect(await user.run('check', ...timeout)).toEqual(all);
  });

  it('check NAME needs one request', async () => {
    await using current = await Relay.to(app.url);
    using ofCurrent = new User({ ...user.env, UMPIRE_URL: current.url });
    const checked = await ofCurrent.run('check', 'lager-nord');
    expect(checked.out).toMatch(/^UMPIRE \w+ - lager-nord \(Spedition Krüger\): .* \| votes=/);
    expect(current.paths).toEqual(['/v1/search/vote?q=lager-nord']);
    expect(await user.run('--yes', 'check', 'lager-nord')).toEqual(checked);
  });

  it.each([
    ['lager', /No cluster is called "lager".* Did you mean Spedition Krüger\/lager-nord/],
    ['pve', /"pve" fits several/],
    ['', /The name of the cluster is empty/],
  ])('check %s does not guess a cluster', async (name, why) => {
    expect(await user.run('check', name)).toMatchObject({ exitCode: 3, out: expect.stringMatching(why) });
  });

  it.each([
    ['check', '--wrong'],
    ['check', 'lager-nord', '-t', 'soon'],
    ['check', '-t', 'soon'],
    ['check', 'one', 'two'],
    ['--context', 'x', 'check', '--context'],
  ])('%s %s is wrong usage, which the plugin reports as unknown', async (...args) => {
    expect(await user.run(...args)).toMatchObject({
      exitCode: 3,
      out: expect.stringMatching(/^UMPIRE UNKNOWN - .+\n$/),
    });
  });

  it.each([
    ['lager', 'Spedition Krüger/lager-nord'],
    ['spedition kruger/pve', 'Spedition Krüger/pve'],
    ['10.0.1.2', 'Bäckerei Hansen/hansen-lab'],
  ])('open understands %s', async (name, path) => {
    expect((await user.run('open', name)).out).toBe(`${app.url}/clusters/${app.id(path)}\n`);
  });

  it('a customer’s reference names its only cluster', async () => {
    expect((await user.run('keys', 'psa:K-4')).out).toContain('10.0.4.1');
  });

  it('does nothing if a name fits several clusters or none, or is only a beginning with --yes', async () => {
    expect(await user.run('offboard', 'pve')).toMatchObject({
      exitCode: 2,
      err: expect.stringMatching(/fits several:\n {2}\S.*\/pve\n {2}\S.*\/pve\n$/),
    });
    expect((await user.run('vote', 'hansen-pev')).err).toContain('Did you mean hansen-pve?');
    expect(await user.json('offboard', 'lager', '--yes')).toMatchObject({
      code: 'not_found',
      detail: expect.stringContaining('whole name'),
    });
  });

  it('add registers a customer and a login; their text stays text in a terminal and a spreadsheet', async () => {
    const name = '=HYPERLINK("x")';
    expect((await user.run('add', 'customer', `${name}\u001b[2J`)).exitCode).not.toBe(0);
    expect((await user.run('add', 'customer', name, '--ref', 'psa:9')).exitCode).toBe(0);
    const again = await user.run('add', 'customer', name);
    expect([again.exitCode, again.out]).toEqual([0, expect.stringContaining('already has the customer')]);
    // An earlier version may have stored such a name.
    await app.database.write((tx) => tx.manager.update(Customer, { name }, { name: `${name}\u001b[2J` }));
    expect((await user.run('customers', '--csv')).out).toContain(`"'=HYPERLINK(""x"")\ufffd[2J",psa:9`);
    expect((await user.run('customers')).out).toContain('("x")\ufffd[2J');
    expect((await user.run('add', 'login', 'own', '--customer', 'psa:9', '--user', 'ops')).out).toMatch(
      /^ssh-ed25519 /,
    );
  });

  it('keys confirm accepts only what the host itself has said', async () => {
    const fingerprint = `SHA256:${'N'.repeat(43)}`;
    app.ssh.shown.set('192.0.2.2', fingerprint);
    expect(
      await user.feed(
        `256 SHA256:${'X'.repeat(43)} root@arb (ED25519)\r\n`,
        'keys',
        'confirm',
        'arb-fra-1',
        '--from',
        '-',
      ),
    ).toMatchObject({ exitCode: 1, out: expect.stringContaining('NOT among yours') });
    expect(
      (await user.feed(`256 ${fingerprint} root@arb (ED25519)\r\n`, 'keys', 'confirm', 'arb-fra-1', '--from', '-'))
        .exitCode,
    ).toBe(0);
    expect((await user.run('keys', 'arb-fra-1')).out).toContain(`${fingerprint}  confirmed`);
  });

  it('api sends any request, and reads all pages', async () => {
    expect(await user.json('api', 'post', 'tokens', 'name=night shift', 'scopes:=["read"]')).toMatchObject({
      name: 'night shift',
      scopes: ['read'],
    });
    expect((await user.json<{ items: object[] }>('api', 'GET', '/v1/clusters', 'limit=2', '--all')).items).toHaveLength(
      5,
    );
    expect(await user.run('api', 'POST', 'customers', 'nmae=x')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('Unknown field "nmae"'),
    });
  });

  it('freeze and unfreeze ask nothing, and audit shows who did it', async () => {
    const following = user.start('audit', '--follow');
    await following.says(/token\.created/);
    expect((await user.run('freeze', 'network', 'work')).out).toMatch(/^Change freeze: network work/);
    await following.says(/freeze\.set .*reason: network work/);
    await following.stop();
    expect((await user.run('unfreeze')).exitCode).toBe(0);
    expect((await user.run('audit', '--kind', 'freeze.released', '--since', '1h')).out.trim().split('\n')).toHaveLength(
      2,
    );
    expect(await user.json('audit', '--by', 'night shift')).toEqual({ items: [] });
  });

  it('report makes one, saves it, and says which month it has taken', async () => {
    expect(await user.run('report', 'changes', '--customer', 'bäck', '-o', 'changes.pdf')).toMatchObject({
      out: 'changes.pdf\n',
      err: expect.stringMatching(/about \d{4}-\d\d\. For this month so far, add --month \d{4}-\d\d\./),
    });
    expect(readFileSync(join(user.home, 'changes.pdf'), 'latin1')).toMatch(/^%PDF-/);
  });

  it.each([
    ['--quarter Q4/2025', '2025-Q4'],
    ['--year 2025', '2025'],
    ['--month 2/2025', '2025-02'],
    ['--from 2025-02-03 --to 2025-02-28', '2025-02-03-to-2025-02-28'],
  ])('report takes %s, and prints the id', async (flags, name) => {
    const { out, err } = await user.run('report', 'access', '--format', 'csv', ...flags.split(' '));
    expect(out).toBe(`umpire-access-${name}.csv\n`);
    const id = /^Report ID: (\S+)\n$/.exec(err)?.[1];
    expect(await user.json('api', 'GET', `reports/${id}`)).toMatchObject({ fileName: out.trim() });
  });

  it('report audit saves one archive', async () => {
    const { out } = await user.run('report', 'audit', '--customer', 'bäck', '--quarter', '2025-Q4');
    expect(out).toMatch(/^umpire-audit-back.*-2025-Q4\.zip\n$/);
    expect(readFileSync(join(user.home, out.trim()), 'latin1')).toMatch(/^PK.*\/verify-audit\.py/s);
  });

  it.each([
    ['--from 2025-02-03', 'Give both --from and --to.'],
    ['--year 2025 --month 2025-02', 'Give only one of'],
    ['--quarter 2025-02', 'Write it like 2026-Q4.'],
  ])('report refuses %s', async (flags, why) => {
    expect(await user.run('report', 'access', ...flags.split(' '))).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining(why),
    });
  });

  it.each([
    [
      'bash',
      'source <(umpire completion bash); COMP_WORDS=(umpire vote hansen-); COMP_CWORD=2; _umpire; printf "%s\\n" "${COMPREPLY[@]}"',
    ],
    [
      'zsh',
      'compdef() { :; }; compadd() { print -l ${@[3,-1]}; }; source <(umpire completion zsh); words=(umpire vote hansen-); CURRENT=3; _umpire',
    ],
    ['fish', 'umpire completion fish | source; complete -C "umpire vote hansen-"'],
  ])('completes names in %s', { tags: 'shells' }, async (shell, script) => {
    using typist = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }, [shell, '-c']);
    mkdirSync(join(typist.home, 'bin'));
    symlinkSync(COMMAND, join(typist.home, 'bin/umpire'));
    typist.env['PATH'] = `${typist.home}/bin:${process.env['PATH']}`;
    // Completion gives up on a service that takes two seconds, as a busy machine may.
    await expect
      .poll(async () => (await typist.run(script)).out, { timeout: 200_000 })
      .toBe('hansen-lab\nhansen-pve\n');
  });

  it('completes commands, options and their values', async () => {
    const offered = async (...words: string[]) => (await user.run('__complete', ...words)).out.trim().split('\n');
    expect(await offered('campaign', 'r')).toEqual(['rotate', 'reconcile', 'resume']);
    expect(await offered('wait', 'x', '--for', '')).toEqual(['ok', 'done', 'restart-safe']);
    expect(await offered('onboard', '--cu')).toEqual(['--customer']);
  });

  it('is served at /cli as one file, which runs on the machine’s own Node', async () => {
    const file = user.file('umpire', Buffer.from(await (await fetch(`${app.url}/cli`)).arrayBuffer()));
    const path = process.env['PATH']
      ?.split(':')
      .filter((directory) => !directory.includes('node_modules'))
      .join(':');
    const node = execFileSync('sh', ['-c', 'command -v node'], { env: { PATH: path }, encoding: 'utf8' }).trim();
    using downloader = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }, [node, file]);
    expect((await downloader.run('--version')).out).toBe(`${VERSION}\n`);
    expect((await downloader.run('status')).out).toContain('need attention');
    expect(await downloader.run('serve')).toMatchObject({ exitCode: 2, err: expect.stringContaining('whole package') });
  });

  it('maintenance is announced by the name of a node, listed, and cancelled', async () => {
    expect((await user.run('maintenance', '10.0.2.1', '30m', 'kernel', 'update')).out).toMatch(
      /^Maintenance of lager-nord \(Spedition Krüger\) from [^]*umpire what-if 'Spedition Krüger\/lager-nord'/,
    );
    const later = await user.json<{ id: string }>('maintenance', 'lager-nord', '2h', '--at', '2099-01-09 22:00Z');
    expect(later).toMatchObject({ from: '2099-01-09T22:00:00.000Z', to: '2099-01-10T00:00:00.000Z' });
    expect((await user.run('maintenance', 'list')).out).toMatch(/lager-nord .* kernel update\n.*lager-nord +2099-/);
    expect(await user.run('maintenance', 'cancel', 'lager-nord')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining(later.id),
    });
    for (const name of [later.id, 'lager-nord'])
      expect((await user.run('maintenance', 'cancel', name)).exitCode).toBe(0);
    expect(await user.json('maintenance')).toEqual({ items: [] });
  });

  it('maintenance warns of a vote that is not ok and of an earlier window, and status and vote show it', async () => {
    // The clock of this service stands still, so a window from the command would not have begun.
    const period = { from: new Date(app.clock.now()), to: new Date(Date.now() + 3_600_000) };
    await app.admin
      .post('/v1/maintenance-windows')
      .send({ clusterId: app.id('Bäckerei Hansen/hansen-pve'), ...period, reason: 'new disk' })
      .expect(201);
    expect((await user.run('maintenance', 'hansen-pve', '5m')).out).toMatch(
      /^Also announced: from .*, new disk\nWarning: its vote is not ok now\./m,
    );
    expect((await user.run('status')).out.match(/\S+ \(in maintenance\)/g)).toEqual([
      'Hansen/hansen-pve (in maintenance)',
    ]);
    expect((await user.run('vote', 'hansen-pve')).out).toContain('It is in maintenance.');
  });

  it('does not take a customer for a cluster, or a cluster for a customer', async () => {
    await app.customer('LAGER-NORD');
    expect((await user.run('rename', 'lager-nord', 'x')).exitCode).toBe(1);
    expect((await user.run('rename', 'LAGER-NORD', 'Lager-Süd')).out).toContain('The customer LAGER-NORD is now');
    expect((await user.run('remove', 'Lager-Süd')).err).toMatch(
      /is a customer\. To remove it: umpire remove --customer/,
    );
  });

  it('rename gives an arbiter and a customer another name, but not a cluster that has its vote', async () => {
    expect((await user.run('rename', '192.0.2.2', 'north')).out).toBe('The arbiter arb-fra-1 is now called north.\n');
    expect(await user.json('rename', '100% Straße', 'Lane')).toMatchObject({ id: app.id('100% Straße'), name: 'Lane' });
    expect(await user.run('rename', 'lager-nord', 'x')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('umpire reconcile'),
    });
  });

  it('schedules has a monthly report only once', async () => {
    const add = ['schedules', 'add', 'digest', '--each-customer'];
    expect(await user.json(...add, '--provider', 'Example IT')).toMatchObject({
      kind: 'summary',
      covers: 'month',
      forEachCustomer: true,
    });
    expect((await app.admin.get('/v1/report-schedules')).body.provider).toBe('Example IT');
    const { items } = (await app.admin.get('/v1/report-schedules')).body;
    expect([await user.json(...add)]).toEqual(items);
    expect((await user.run('schedules')).out).toMatch(/^summary +each customer +month/m);
    const nobody = /The report reaches nobody: no (mail server is set|receiver gets it)\./;
    expect((await user.run('schedules', 'add', 'changes')).out).toMatch(nobody);
    expect((await user.run('schedules')).out).toMatch(nobody);
    expect((await user.run('schedules', 'remove', 'changes', '--yes')).exitCode).toBe(0);
    expect((await user.run('schedules', 'remove', 'summary', '--yes')).exitCode).toBe(0);
    expect((await app.admin.get('/v1/report-schedules')).body.items).toEqual([]);
  });

  it('status-page asks before it ends links that are in use', async () => {
    expect((await user.run('status-page', 'Lane')).out).toMatch(/^Page: .*\/status\?/);
    expect((await user.run('status-page', 'Lane')).exitCode).toBe(2);
    expect((await user.run('status-page', 'Lane', '--off', '--yes')).exitCode).toBe(0);
    expect((await app.admin.get(`/v1/customers/${app.id('100% Straße')}/status-page`)).body.sharedAt).toBeNull();
  });

  it('erases a customer only after its clusters are gone', async () => {
    expect(await user.run('erase', 'Lane', '--yes')).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('still has 1 cluster: Lane/pve'),
    });
    expect(await user.run('forget', 'Lane/pve', '--yes')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('add --force'),
    });
    expect((await user.run('forget', 'Lane/pve', '--force', '--yes')).out).toBe('Forgot pve (Lane).\n');
    expect((await user.run('erase', 'Lane', '--yes')).out).toMatch(/^Erased Lane\./);
    await app.admin.get(`/v1/customers/${app.id('100% Straße')}`).expect(404);
  });
});
