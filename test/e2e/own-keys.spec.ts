import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { Cluster, Conformance, Credential, Onboarding } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import type { LabHost } from '../lab/host.ts';
import { Lab, labObstacle } from '../lab/lab.ts';
import { Signer } from '../unit/corosync/gate/signer.ts';
import { Service, TOKEN } from './service.ts';
import { TUNNELS_ON } from './site-access.ts';
import { PATIENTLY } from './site-customer.ts';

const KEYS = '/root/.ssh/authorized_keys';
const GATED = 'restrict,from="127.0.0.1",restrict,command="/usr/local/sbin/umpire-gate"';
const CLUSTERS = { Bakery: 'duo', Dental: 'pair', ACME: 'acme' };
const ANY = { 'if-match': '*' };

const keyIn = (line: string): string => /AAAA\S+/.exec(line)?.[0] ?? '';
const linesOn = async (host: LabHost): Promise<string[]> =>
  (await host.readFile(KEYS)).split('\n').filter((line) => line.includes(' umpire-'));
const keysOn = async (hosts: readonly LabHost[]): Promise<string[]> => [
  ...new Set((await Promise.all(hosts.map(linesOn))).flat().map(keyIn)),
];

/* duo and pair are reached directly. acme is Proxmox VE behind a router, and is restricted later. */
describe.skipIf(labObstacle() !== null)('Each customer’s own SSH key (invariant 51)', { timeout: 600_000 }, () => {
  let lab: Lab, service: Service, user: User, signer: Signer, ofArbiter: Credential;
  const clusterIds = new Map<string, string>();

  const nodesOf = (name: string): LabHost[] => lab.cluster(name).nodes;
  const umpire = async (exitCode: number, ...args: string[]): Promise<string> => {
    const ran = await user.run(...args);
    expect(ran.exitCode, ran.out + ran.err).toBe(exitCode);
    return ran.out;
  };
  const status = async (): Promise<string> => (await user.run('status')).out;
  const authorize = (host: LabHost, key: string) => host.run(`cat >>${KEYS}`, { input: `${key}\n` });
  const expectOneKeyForEach = async (): Promise<void> => {
    const keys = await Promise.all([[lab.arbiter], ...Object.values(CLUSTERS).map(nodesOf)].map(keysOn));
    expect(keys.map(({ length }) => length)).toEqual([1, 1, 1, 1]);
    expect(new Set(keys.flat()).size).toBe(4);
    expect(await status()).not.toContain('customers_share_key');
  };

  /** Steps 2 to 4 of "Your first cluster". */
  const onboard = async (customer: string, nodes: readonly LabHost[], way: object): Promise<string> => {
    const { client } = service;
    const { id, lines, login } = await client.post<Onboarding>('/v1/onboardings', { customer, ...way });
    for (const [at, node] of nodes.entries())
      await (login ? authorize(node, login.publicKey) : node.run(['bash', '-c', lines[at] ?? 'false']));
    const path = `/v1/onboardings/${id}`;
    await expect
      .poll(async () => (await client.post<Onboarding>(`${path}/continue`, {})).stage, PATIENTLY)
      .toBe('plan');
    const { plan } = await client.post<Onboarding>(`${path}/continue`, {});
    const { clusterId } = await client.post<Onboarding>(`${path}/approve`, { confirmed: plan?.outline });
    await expect.poll(async () => (await client.get<Onboarding>(path)).stage, PATIENTLY).toBe('done');
    return clusterId ?? '';
  };

  beforeAll(async () => {
    lab = await Lab.attach();
    service = await Service.start({ env: TUNNELS_ON });
    user = new User({ UMPIRE_URL: service.client.url, UMPIRE_TOKEN: TOKEN });
    signer = new Signer(user.home, 'anna');
  });
  afterAll(async () => {
    await service?.stop();
    user?.[Symbol.dispose]();
  });

  it('comes with the quick start of the API', async () => {
    const { client } = service;
    ofArbiter = await client.post('/v1/ssh-credentials', { name: 'arbiter', user: 'root', generate: true });
    await authorize(lab.arbiter, ofArbiter.publicKey);
    const { address, fingerprint: hostKeyFingerprint } = lab.arbiter;
    await client.post('/v1/arbiters', { name: 'north', address, hostKeyFingerprint, credentialId: ofArbiter.id });
    for (const [customer, name] of Object.entries(CLUSTERS)) {
      const nodes = nodesOf(name);
      const direct = { nodes: [{ address: nodes[0]?.address }], hostKeys: nodes.map((node) => node.fingerprint) };
      clusterIds.set(name, await onboard(customer, nodes, name === 'acme' ? { invitation: {} } : direct));
    }
    await expectOneKeyForEach();
  });

  it('replaces a shared one with the command that status prints, also on a node that was off or is restricted', async () => {
    const { client } = service;
    for (const [name, id] of clusterIds) {
      for (const node of nodesOf(name))
        await node.run(`sed -i --follow-symlinks 's|ssh-ed25519 [^ ]* umpire-.*|${ofArbiter.publicKey}|' ${KEYS}`);
      for (const node of (await client.get<Cluster>(`/v1/clusters/${id}`)).nodes) {
        const { fingerprint } = await client.get(`/v1/host-keys/${node.hostKeyId}`);
        const change = { credentialId: ofArbiter.id, hostKeyFingerprint: fingerprint };
        expect((await client.ask('PATCH', `/v1/clusters/${id}/nodes/${node.id}`, change, ANY)).status).toBe(200);
      }
    }
    await umpire(0, 'restrict', 'ACME/office', '--key', signer.keyFile, '--yes');
    const shared = [keyIn(ofArbiter.publicKey)];
    expect(await keysOn([lab.arbiter, ...Object.values(CLUSTERS).flatMap(nodesOf)])).toEqual(shared);
    const [, printed = ''] = /ACME, Bakery, Dental[^]*?Run: umpire (.*)/.exec(await status()) ?? [];
    const command = [...printed.split(' '), '--yes'];

    const off = lab.host('pair-2');
    await off.run('sync');
    await off.powerOff();
    expect(await umpire(4, ...command)).toContain('Bakery has a key of its own.');
    expect(await keysOn(nodesOf('duo'))).not.toContain(shared[0]);
    expect(await status()).toMatch(/not theirs: ACME, Dental\.[^]*customers_share_key/);

    await off.powerOn();
    await umpire(0, 'window', '--customer', 'ACME', '--key', signer.keyFile, '--yes');
    await expect.poll(async () => (await user.run(...command)).exitCode, PATIENTLY).toBe(0);
    await expectOneKeyForEach();
    expect(await keysOn([lab.arbiter])).toEqual(shared);
    for (const node of nodesOf('acme')) expect(await linesOn(node)).toEqual([expect.stringContaining(`${GATED} `)]);
    expect(await umpire(0, ...command)).toBe('No customer shares a key unasked.\n');
    for (const id of clusterIds.values())
      await expect.poll(async () => (await user.run('verify', id, '--yes')).exitCode, PATIENTLY).toBe(0);
  });

  it('is all that a tunnel accepts after the cure that its check prints', async () => {
    const checksOf = async (name: string) => {
      const { checks } = await user.json<Conformance>('conformance', clusterIds.get(name) ?? '', '--now');
      return checks.filter(({ code }) => code === 'tunnel_keys_only');
    };
    const [stock, older] = nodesOf('acme') as [LabHost, LabHost];
    // A configuration from before Debian 11 includes no files. This one takes passwords only through PAM's dialogue.
    await older.run(
      `sed -i -e '/^Include /d' -e '1i PasswordAuthentication no\\nKbdInteractiveAuthentication yes' /etc/ssh/sshd_config &&
       cat /etc/ssh/sshd_config.d/lab.conf >>/etc/ssh/sshd_config && systemctl restart ssh`,
    );
    const newLog = 'journalctl --sync && journalctl -q -o cat -u ssh --cursor-file /run/ssh-log';
    await stock.run(newLog);
    expect(await checksOf('duo')).toEqual([]);
    const failed = await checksOf('acme');
    expect(failed.map(({ result, evidence }) => [result, evidence['methods']])).toEqual([
      ['failed', ['publickey', 'password']],
      ['failed', ['publickey', 'keyboard-interactive']],
    ]);
    const { stdout: logged } = await stock.run(newLog);
    expect(logged).toContain('Accepted publickey');
    expect(logged).not.toMatch(/fail|invalid|none/i);

    const { out } = await user.run('conformance', 'ACME/office');
    const cures = out.split('\n\n').filter((text) => text.includes('[tunnel_keys_only]'));
    for (const node of [stock, older, stock]) {
      const cure = cures.find((text) => text.includes(`# On ${failed[node === stock ? 0 : 1]?.subject},`)) ?? '';
      await node.run(['bash', '-ec', cure.slice(cure.indexOf('\n'))]);
    }
    await expect
      .poll(async () => (await checksOf('acme')).map(({ result }) => result), PATIENTLY)
      .toEqual(['met', 'met']);
    const login = `ssh -o BatchMode=yes -o PubkeyAuthentication=no -o StrictHostKeyChecking=no ${stock.address} true`;
    expect((await older.run(login, { allowFailure: true })).stderr).toContain('(publickey,password)');
  });
});
