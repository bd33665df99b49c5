import { expect, it } from 'vitest';
import { codesOf, describeWorld, stepsOf, watched } from './world.ts';

const KEYS = '/root/.ssh/authorized_keys';
const SHARED = '/etc/pve/priv/authorized_keys';
const OPTIONS = 'from="10.77.0.0/16",no-agent-forwarding,environment="A=b c"';
const ANY = { 'if-match': '*' };
const PATIENCE = { timeout: 60_000, interval: 300 };

interface Credential {
  readonly id: string;
  readonly publicKey: string;
  readonly rotation: { readonly findings: unknown } | null;
}

describeWorld('Records', {}, (world) => {
  let cluster: { id: string; nodes: { id: string }[] };
  const expectDone = async (job: Record<string, unknown>) => {
    const ended = await world().client.run(job);
    expect(ended.state, stepsOf(ended)).toBe('done');
  };

  it('a cluster is registered from one address, and onboarded', async () => {
    const { client, inventory, lab } = world();
    const { nodes } = lab.cluster('pve');
    const { address, fingerprint } = lab.host('pve-2');
    const asked = { customerId: inventory.customerId, address };
    const { body } = await client.ask('POST', '/v1/clusters/discovery', asked);
    expect(body['findings']).toMatchObject([{ code: 'host_key_unconfirmed', params: { fingerprint } }]);
    expect(await client.post('/v1/clusters/discovery', { ...asked, hostKeys: [fingerprint] })).toMatchObject({
      name: 'pve',
      kind: 'pve',
      nodes: nodes.map((node) => ({ address: node.address, hostKey: { fingerprint: node.fingerprint } })),
    });
    const hostKeys = nodes.map((node) => node.fingerprint);
    cluster = await client.post('/v1/clusters', { ...asked, arbiterId: inventory.arbiterId, hostKeys });
    await expectDone({ kind: 'prepare-arbiter', arbiterId: inventory.arbiterId });
    await expectDone({ kind: 'onboard', clusterId: cluster.id });
  });

  it('a node whose sshd moves to another address is found once it is named, and its certificate is renewed again', async () => {
    const { client, inventory, lab } = world();
    const [first, address] = [lab.host('pve-1'), '10.77.1.102'];
    await lab
      .host('pve-2')
      .run(
        `ip addr add ${address}/16 dev eth0 && sed -i '1i ListenAddress ${address}' /etc/ssh/sshd_config && systemctl restart ssh`,
      );
    const rotate = { kind: 'rotate', clusterId: cluster.id };
    expect(codesOf((await client.ask('POST', '/v1/jobs', rotate)).body['findings'])).toContain(
      'ssh_connection_refused',
    );
    await first.run(`sed -i '1i ${address} pve-2' /etc/hosts`);
    const asked = { customerId: inventory.customerId, address: first.address };
    // sshd no longer listens at the ring address, so the first node cannot vouch for the host.
    expect(codesOf((await client.post('/v1/clusters/discovery', asked))['findings'])).toContain('node_not_vouched');
    const named = { otherNodes: [{ address }], hostKeys: [lab.host('pve-2').fingerprint] };
    const found = await client.post('/v1/clusters/discovery', { ...asked, ...named });
    expect(found['nodes']).toMatchObject([{ address: first.address }, { address }]);
    const path = `/v1/clusters/${cluster.id}/nodes/${cluster.nodes[1]?.id ?? ''}`;
    expect((await client.ask('PATCH', path, { address }, ANY)).status).toBe(200);
    await expectDone(rotate);
  });

  it('the SSH key is rotated despite a read-only file and kill -9; options, other lines and links stay (invariants 1, 8)', async () => {
    const { client, inventory, lab, service } = world();
    const { nodes } = lab.cluster('pve');
    const path = `/v1/ssh-credentials/${inventory.credentialId}`;
    const credential = () => client.get<Credential>(path);
    const { publicKey: old } = await credential();
    const fileWith = (key: string) => `# ${old}\n${OPTIONS} ${key}\nssh-ed25519 AAAAother root@pve-1\n`;
    await lab.host('pve-1').writeFile(SHARED, fileWith(old), 0o600);
    await lab.arbiter.run('mount --bind -o ro /root/.ssh /root/.ssh');
    await watched(world(), ['pve'], async () => {
      await client.post(`${path}/rotation`);
      await expect
        .poll(async () => codesOf((await credential()).rotation?.findings), PATIENCE)
        .toEqual(['authorized_keys_not_written']);
      await lab.arbiter.run('umount /root/.ssh');
      await client.post(`${path}/rotation`);
      await expect.poll(async () => (await credential()).publicKey, { ...PATIENCE, interval: 20 }).not.toBe(old);
      await service.kill();
      await service.restart();
      expect((await credential()).rotation).toMatchObject({ phase: 'removing' });
      await expect.poll(async () => (await credential()).rotation, PATIENCE).toBeNull();
    });
    const { publicKey } = await credential();
    expect(await lab.arbiter.readFile(KEYS)).toBe(`${publicKey}\n`);
    for (const node of nodes)
      expect((await node.run(`readlink ${KEYS}; cat ${KEYS}`)).stdout).toBe(`${SHARED}\n${fileWith(publicKey)}`);
    await expectDone({ kind: 'verify', clusterId: cluster.id });
  });

  it('the file of a user with sudo keeps its owner and mode', async () => {
    const { client, inventory, lab } = world();
    const { id, publicKey } = await client.post<Credential>('/v1/ssh-credentials', {
      name: 'sudo',
      user: 'umpire',
      generate: true,
    });
    const file = '~umpire/.ssh/authorized_keys';
    await lab.arbiter.run(`printf %s '${publicKey}' >${file} && chown umpire ${file} && chmod 640 ${file}`);
    await client.ask('PATCH', `/v1/arbiters/${inventory.arbiterId}`, { credentialId: id }, ANY);
    await client.post(`/v1/ssh-credentials/${id}/rotation`);
    const credential = () => client.get<Credential>(`/v1/ssh-credentials/${id}`);
    await expect.poll(async () => (await credential()).rotation, PATIENCE).toBeNull();
    const { stdout } = await lab.arbiter.run(`stat -c '%U %a' ${file}; cat ${file}`);
    expect(stdout).toBe(`umpire 640\n${(await credential()).publicKey}\n`);
  });

  it('a cluster is forgotten once it no longer votes; qnetd then refuses it, and its customer can be erased (invariant 27)', async () => {
    const { client, inventory, lab } = world();
    const forget = `/v1/clusters/${cluster.id}/forget`;
    expect(codesOf((await client.ask('POST', forget)).body['findings'])).toContain('still_voting');
    for (const node of lab.cluster('pve').nodes) await node.run('systemctl stop corosync-qdevice');
    await expect.poll(() => client.post(forget, { dryRun: true }), PATIENCE).toMatchObject({ allowed: true });
    expect((await client.post(forget))['certificateIds']).toHaveLength(2);
    await expect
      .poll(async () => (await client.get('/v1/certificates?state=revoked'))['items'], PATIENCE)
      .toHaveLength(2);
    await lab.host('pve-1').run('systemctl start corosync-qdevice');
    await expect
      .poll(async () => (await lab.arbiter.run('journalctl -t corosync-qnetd -n 20')).stdout, PATIENCE)
      .toContain('not trusted');
    expect((await client.get(`/v1/alerts?state=open&clusterId=${cluster.id}`))['items']).toEqual([]);
    await client.post(`/v1/customers/${inventory.customerId}/erasure`, { name: 'Example GmbH' });
  });
});
