/** @module-tag thorough */
import { readFileSync, rmSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { User } from '../../cli/user.ts';
import { takeForOnboarded } from '../vote-rows.ts';
import { ADMIN_TOKEN, startApp, TestClock, type TestApp } from '../app.ts';

const key = (letter: string): string => `SHA256:${letter.repeat(43)}`;
const inDays = (days: number): string =>
  `${new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10)}T20:00:00+01:00`;

const FLEET = `
credentials:
  - { name: all hosts, user: root }
  - { name: own, user: ops, customer: NO }
arbiters:
  - { name: spare, address: 192.0.2.3, hostKey: ${key('B')}, standbyFor: north }
  - { name: north, address: 192.0.2.2, hostKey: ${key('A')} }
customers:
  - name: NO
    refs: [psa:0123]
    clusters:
      - name: no-pve
        arbiter: north
        kind: PVE
        nodes:
          - { address: 10.0.0.1, hostKey: ${key('C')}, credential: own }
          - { address: 10.0.0.2, hostKey: ${key('D')}, sshPort: 2222 }
maintenanceWindows:
  - { cluster: NO/no-pve, from: ${inDays(2)}, to: ${inDays(3)}, reason: New disks }
webhooks:
  - { name: tickets, url: "http://127.0.0.1:9999/hook", events: [alert.opened], enabled: no }
`;

describe('the fleet as a file', () => {
  const apps: TestApp[] = [];
  const users: User[] = [];
  const anotherService = async (): Promise<User> => {
    const clock = new TestClock();
    clock.advance(Date.now() - clock.now());
    const app = await startApp({ clock, config: { webhookAllow: ['127.0.0.0/8'] } });
    apps.push(app);
    users.push(new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN }));
    return users.at(-1) as User;
  };
  let user: User;
  beforeAll(async () => void (user = await anotherService()));
  afterAll(async () => {
    for (const one of users) one[Symbol.dispose]();
    for (const app of apps) await app.close();
  });

  const apply = (text: string, ...flags: string[]) => user.run('apply', user.file('fleet.yaml', text), ...flags);
  const auditSize = async (): Promise<number> =>
    (await apps[0]?.admin.get('/v1/audit/events?limit=1'))?.body.items[0].seq;

  it('shows what would change, and changes nothing yet', async () => {
    const before = await auditSize();
    const { out } = await apply(FLEET, '--plan');
    expect(out.split('\n').map((line) => line.split(' ', 2).join(' '))).toEqual([
      '+ customer',
      '+ credential',
      '+ credential',
      '+ arbiter',
      '+ arbiter',
      '+ cluster',
      '+ maintenance',
      '+ webhook',
      '',
    ]);
    expect([(await apply(FLEET)).exitCode, await auditSize()]).toEqual([2, before]);
  });

  it('signals a difference by its exit code only if it is asked to', async () => {
    const before = await auditSize();
    const plan = await apply(FLEET, '--plan');
    expect([plan.exitCode, await apply(FLEET, '--exit-code', '--yes')]).toEqual([0, { ...plan, exitCode: 1 }]);
    expect([(await apply('customers:', '--exit-code')).exitCode, await auditSize()]).toEqual([0, before]);
  });

  it('applies it, and a second time changes nothing', async () => {
    expect(await apply(FLEET, '--yes')).toMatchObject({ exitCode: 0, out: 'Applied 8 changes.\n' });
    expect((await apply(`\ufeff${FLEET.replaceAll('\n', '\r\n')}`, '--yes')).out).toBe('Nothing to change.\n');
  });

  it('exports a file that changes nothing here, and makes the same fleet elsewhere', async () => {
    const { out } = await user.run('export');
    expect(out).toMatch(/psa:0123[^]*credential: own[^]*sshPort: 2222/);
    expect((await apply(out, '--yes')).out).toBe('Nothing to change.\n');
    const other = await anotherService();
    expect(await other.feed(out, 'apply', '-', '--yes')).toMatchObject({
      exitCode: 2,
      err: expect.stringMatching(/"tickets" is new.*urlFile/),
    });
    other.file('tickets.url', 'http://127.0.0.1:9999/hook\r\n');
    const withUrl = out.replace('- name: tickets', '$&\n    urlFile: tickets.url');
    expect((await other.feed(withUrl, 'apply', '-', '--yes')).exitCode).toBe(0);
    expect((await other.run('export')).out).toBe(out);
    expect((await other.feed(FLEET, 'apply', '-', '--plan')).out).toBe('Nothing to change.\n');
    other.file('tickets.url', 'http://127.0.0.1:9999/another');
    expect((await other.feed(withUrl, 'apply', '-', '--plan')).out).toBe('~ webhook tickets: url\n');
  });

  it('keeps the URL of a webhook that an export changes', async () => {
    const other = await anotherService();
    await other.feed(FLEET, 'apply', '-', '--yes');
    const { out } = await other.run('export');
    expect(out).not.toContain('9999');
    expect((await other.feed(out.replace('enabled: false', 'enabled: true'), 'apply', '-', '--yes')).exitCode).toBe(0);
    const { out: changes } = await other.feed(FLEET, 'apply', '-', '--plan');
    expect(changes).toBe('~ webhook tickets: state: active → disabled\n');
  });

  it('adds a jump host, and changes the routes of nodes that share an address', async () => {
    const other = await anotherService();
    const run = (text: string) => other.feed(text, 'apply', '-', '--yes');
    const file = `${FLEET}jumpHosts: [{ name: bastion, customer: NO, address: 198.51.100.20, hostKey: ${key('E')} }]`
      .replace('credential: own }', 'credential: own, via: Bastion }')
      .replace('10.0.0.2', '10.0.0.1')
      .replace('sshPort: 2222', 'via: direct');
    expect(await run(file)).toMatchObject({ exitCode: 0, out: 'Applied 9 changes.\n' });
    const { out } = await other.run('export');
    expect(out).toContain('via: bastion');
    expect([(await run(file)).out, (await run(out)).out]).toEqual(['Nothing to change.\n', 'Nothing to change.\n']);
    expect((await other.run('jump-hosts')).out).toMatch(/bastion +198\.51\.100\.20 +NO/);
    expect((await run(file.replace('via: direct', 'via: bastoin'))).err).toContain('The jump host "bastoin" for NO is');
    expect((await run(file.replace('via: direct', 'via: bastion, sshPort: 2222'))).err).toContain(
      'via: direct → bastion',
    );
  });

  describe('with two customers that name no credential', () => {
    const customer = (name: string, letter: string) =>
      `  - { name: ${name}, clusters: [{ name: ${name}, arbiter: north, kind: pve, nodes: [${letter}1.example, ${letter}2.example] }] }`;
    const TWO = `credentials: [{ name: mine, user: root }]
arbiters: [{ name: north, address: 192.0.2.2 }]
customers:
${customer('bakery', 'b')}
${customer('dental', 'd')}`;
    const namesIn = async (operator: User) => [
      ...new Set((await operator.run('export')).out.match(/(?<=credential: ).*/g)),
    ];

    it('gives each a key of its own, prints it once, and does not put them back on the arbiter’s', async () => {
      const other = await anotherService();
      const { err } = await other.feed(TWO, 'apply', '-', '--yes');
      expect(err.match(/^ssh-ed25519 /gm)).toHaveLength(3);
      expect(await namesIn(other)).toEqual(['mine', 'umpire (root) for bakery', 'umpire (root) for dental']);
      const older = TWO.replace('b1.example', '{ address: b1.example, credential: mine }');
      expect(await other.feed(older, 'apply', '-', '--yes')).toMatchObject({
        exitCode: 2,
        err: expect.stringContaining('which is not shared'),
      });
      expect((await other.feed(older.replace('root }', 'root, shared: true }'), 'apply', '-', '--yes')).exitCode).toBe(
        0,
      );
    });

    it('gives them one that is shared, and exports that', async () => {
      const other = await anotherService();
      await other.feed(TWO.replace('root }', 'root, shared: true }'), 'apply', '-', '--yes');
      expect(await namesIn(other)).toEqual(['mine']);
      expect((await other.run('export')).out).toContain('shared: true');
      expect((await other.run('status')).out).not.toContain('customers_share_key');
      await other.feed(TWO.replace('root }', 'root, shared: false }'), 'apply', '-', '--yes');
      expect((await other.run('status')).out).toMatch(/not theirs: bakery, dental\.[^]*Run: umpire keys separate/);
    });
  });

  it('takes the example of the manual, which gives the customer a key of its own', async () => {
    const other = await anotherService();
    const page = readFileSync(new URL('../../../docs/how-to/add-clusters.md', import.meta.url), 'utf8');
    const letters = [...'ABCD'];
    const example = /^```yaml\n([^]*?)^maintenanceWindows/m.exec(page)?.[1] ?? '';
    const file = example.replaceAll('SHA256:…', () => key(letters.shift() ?? '')).replace('onboarded: true', '');
    expect((await other.feed(file, 'apply', '-', '--yes')).exitCode).toBe(0);
    const own = 'umpire (root) for ACME';
    expect((await other.run('export')).out.match(/(?<=credential: ).*/g)).toEqual([own, 'arbiters', own, own]);
  });

  it('changes what differs, and recognises a renamed customer and readdressed nodes', async () => {
    const changed = FLEET.replaceAll('NO', 'Norway')
      .replaceAll('10.0.0.', '10.9.0.')
      .replace('enabled: no', 'enabled: true');
    const { exitCode, err } = await apply(changed, '--yes');
    expect([exitCode, err]).toEqual([
      0,
      expect.stringMatching(
        /^~ customer Norway: name: NO → Norway\n~ node 10.0.0.1 .* → 10.9.0.1\n~ node 10.0.0.2 .*\n~ webhook tickets: state: disabled → active\n$/,
      ),
    ]);
    expect((await apply(changed, '--yes')).out).toBe('Nothing to change.\n');
  });

  it('never takes a vote away, and names what it cannot find before it changes anything', async () => {
    const [app] = apps as [TestApp];
    await takeForOnboarded(app, (await app.admin.get('/v1/clusters')).body.items[0].id);
    const { out } = await user.run('export');
    expect(await apply(out.replace('onboarded: true', 'onboarded: false'), '--yes')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('umpire offboard'),
    });
    expect(await apply(out.replace('arbiter: north', 'arbiter: south'), '--yes')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining('"south" is neither'),
    });
    expect((await apply(out.replace('address:', 'adress:'))).err).toMatch(
      /^line \d+: arbiters\.0 has no field "adress"\. Did you mean "address"\?$/m,
    );
  });

  it('applies and exports a webhook with a format, options and no events', async () => {
    const file = `webhooks:
  - { name: sms, format: Template, url: "http://127.0.0.1:9999/", options: { template: '{"n": 1, "text": "{{title}}"}' } }`;
    expect((await apply(file, '--yes')).out).toContain('Applied 1 change');
    const { out } = await user.run('export');
    expect(out).toContain('{"n":1,"text":"{{title}}"}');
    for (const again of [file, out]) expect((await apply(again, '--yes')).out).toBe('Nothing to change.\n');
  });

  describe('with a block that was copied and not fully changed', () => {
    const NODE = `{ address: 10.0.0.2, hostKey: ${key('D')} }`;
    const BAKER = `credentials: [{ name: all hosts, user: root }]
arbiters:
  - { name: north, address: 192.0.2.2 }
customers:
  - name: Baker Ltd
    refs: [psa:4711]
    clusters: [{ name: bakery, arbiter: north, kind: pve, nodes: [10.0.0.1, ${NODE}] }]
  - { name: Smith, refs: [psa:1] }
`;
    let operator: User;
    let before: string;
    beforeAll(async () => {
      operator = await anotherService();
      expect((await operator.feed(BAKER, 'apply', '-', '--yes')).exitCode).toBe(0);
      before = (await operator.run('export')).out;
    });

    it.each([
      [
        'two customers with one reference',
        `${BAKER}  - { name: Miller, refs: [PSA:4711] }`,
        'lines 5 and 9: "Baker Ltd" and "Miller" both have the reference psa:4711',
      ],
      [
        'two new customers with one reference',
        'customers:\n  - { name: One, refs: [psa:9] }\n  - { name: Two, refs: [psa:9] }',
        'lines 2 and 3: "One" and "Two" both have the reference psa:9',
      ],
      [
        'a reference that the service knows for another customer of the file',
        'customers:\n  - { name: Miller, refs: [psa:4711] }\n  - { name: Baker Ltd }',
        'lines 2 and 3: "Miller" and "Baker Ltd" would both be the existing customer "Baker Ltd"',
      ],
      [
        'the name of one customer with the reference of another',
        'customers:\n  - { name: Smith, refs: [psa:4711] }',
        'line 2: "Smith" has the reference psa:4711, which belongs to "Baker Ltd"',
      ],
      [
        'a known reference with another name and other clusters',
        'customers:\n  - { name: Miller, refs: [psa:4711], clusters: [{ name: mill, arbiter: north, kind: pve, nodes: [a, b] }] }',
        'line 2: "Miller" has the reference of "Baker Ltd", but none of its clusters',
      ],
      [
        'a new cluster with a node of another customer',
        `${BAKER}  - { name: Miller, clusters: [{ name: mill, arbiter: north, kind: pve, nodes: [10.0.0.3, ${NODE}] }] }`,
        'line 9: 10.0.0.2 with this host key is a node of Baker Ltd/bakery',
      ],
      [
        'two new arbiters at one address',
        'arbiters:\n  - { name: east, address: 192.0.2.9 }\n  - { name: west, address: 192.0.2.9, sshPort: 22 }',
        'lines 2 and 3: the arbiters "east" and "west" both have the address 192.0.2.9',
      ],
      [
        'a number that YAML takes for a comment',
        `maintenanceWindows:\n  - customer: Smith\n    from: ${inDays(2)}\n    to: ${inDays(3)}\n    reason: Ticket #4711 new disks`,
        'line 5: YAML ignores the #',
      ],
    ])('refuses %s, and changes nothing', async (_, file, message) => {
      expect(await operator.feed(file, 'apply', '-', '--yes')).toMatchObject({
        exitCode: 2,
        err: expect.stringContaining(message),
      });
      expect((await operator.run('export')).out).toBe(before);
    });

    it('reads a private key only for a new credential', async () => {
      const file = 'credentials: [{ name: given, user: root, privateKeyFile: given.key }]';
      expect((await operator.feed(file, 'apply', '-', '--plan')).exitCode).toBe(2);
      const { privateKey, fingerprint } = await generateSshKey('given');
      const path = operator.file('given.key', privateKey.reveal());
      expect((await operator.feed(file, 'apply', '-', '--yes')).exitCode).toBe(0);
      expect((await operator.run('api', 'GET', 'ssh-credentials')).out).toContain(fingerprint);
      rmSync(path);
      expect((await operator.feed(file, 'apply', '-', '--yes')).out).toBe('Nothing to change.\n');
    });

    it('says which change has failed, and why', async () => {
      const bank = (flag: string) => `customers: [{ name: Bank, requiresApproval: ${flag} }]`;
      await operator.feed(bank('yes'), 'apply', '-', '--yes');
      expect(await operator.feed(bank('no'), 'apply', '-', '--yes')).toMatchObject({
        exitCode: 1,
        err: expect.stringMatching(/approval[^]*customer Bank was refused[^]*Nothing was changed/),
      });
      // One qnetd cannot serve two clusters of the same name.
      const nodesAt = (at: number) => [1, 2].map((node) => `{ address: 10.7.${at}.${node}, hostKey: ${key('K')} }`);
      const customerAt = (at: number) =>
        `{ name: Inn ${at}, clusters: [{ name: same, arbiter: common, kind: pve, nodes: [${nodesAt(at).join()}] }] }`;
      const arbiter = `{ name: common, address: 192.0.2.77, hostKey: ${key('L')}, isolation: shared }`;
      const twice = `credentials: [{ name: common, user: root }]\narbiters: [${arbiter}]\ncustomers: [${customerAt(1)}, ${customerAt(2)}]`;
      expect(await operator.feed(twice, 'apply', '-', '--yes')).toMatchObject({
        exitCode: 1,
        err: expect.stringMatching(/name_taken[^]*Failed: cluster Inn 2\/same\. The changes before it were made/),
      });
    });

    it('says that it leaves out a maintenance window in the past', async () => {
      const file = `maintenanceWindows: [{ customer: Smith, from: "${inDays(-365)}", to: "${inDays(-364)}", reason: Disks }]`;
      expect(await operator.feed(file, 'apply', '-', '--yes')).toMatchObject({
        exitCode: 0,
        err: expect.stringContaining('is over, and is left out'),
      });
    });
  });
});
