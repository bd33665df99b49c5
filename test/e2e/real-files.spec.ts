import { readFileSync } from 'node:fs';
import { beforeAll, expect, it } from 'vitest';
import { untilFormed } from '../lab/formation.ts';
import { CONF, firstOf, onEach, rewrite } from './hand-edits.ts';
import type { Answered } from './refusal.ts';
import { describeWorld, stepsOf, watched } from './world.ts';

const fixture = (name: string): string =>
  readFileSync(new URL(`../fixtures/corosync-conf/${name}.conf`, import.meta.url), 'utf8');

const PCS = fixture('pcs-0.11');
const UDPU = PCS.replace('knet', 'udpu').replaceAll(/.*crypto_.*\n/g, '');
const WITHOUT_IDS = UDPU.replaceAll(/.*nodeid.*\n/g, '');

const saying = (words: string) => ({ message: expect.stringContaining(words) });

describeWorld('Clusters as other tools and people set them up', {}, (world) => {
  let duo = '';

  const nodes = () => world().lab.cluster('duo').nodes;
  const onNodes = (command: string) => onEach(nodes(), (node) => node.run(command));
  const startWith = async (text: string): Promise<void> => {
    await onNodes('systemctl stop corosync');
    await rewrite(nodes(), () => text);
    await onNodes('systemctl reset-failed; systemctl start corosync');
  };
  const formWith = (text: string) => startWith(text).then(() => untilFormed(nodes()));
  const dryRun = (kind: string, clusterId: string) =>
    world().client.post<Answered>('/v1/jobs', { kind, clusterId, dryRun: true });
  const refusals = async (clusterId = duo) =>
    (await dryRun('onboard', clusterId)).findings?.filter(({ severity }) => severity === 'error');
  const succeeds = async (kind: string, clusterId = duo): Promise<void> => {
    const job = await world().client.run({ kind, clusterId });
    expect(job.state, stepsOf(job)).toBe('done');
  };
  const resultsOf = async (check: string, clusterId = duo): Promise<string[]> => {
    const { checks } = await world().client.checked<{ checks: { code: string; result: string }[] }>(
      'clusters',
      clusterId,
    );
    return checks.filter(({ code }) => code === check).map(({ result }) => result);
  };
  const onboards = async (path = CONF): Promise<void> => {
    await succeeds('onboard');
    expect((await world().client.vote(duo)).state).toBe('ok');
    expect(await resultsOf('device_as_counted')).toEqual(['met', 'met']);
    expect(await firstOf(nodes()).readFile(path)).not.toMatch(/two_node|expected_votes/);
  };
  const thereAndBack = async (text: string, path = CONF): Promise<void> => {
    await watched(world(), ['duo'], async () => {
      await onboards(path);
      await succeeds('offboard');
    });
    for (const node of nodes()) expect((await node.readFile(path)).replace(/.*config_version: 2\n/, '')).toBe(text);
  };

  beforeAll(async () => {
    await world().inventory.prepareArbiter();
    duo = await world().inventory.register('duo');
    await onNodes('mkdir -p /var/log/corosync');
    await onNodes("printf '10.77.1.1 ring-1\\n10.77.1.2 ring-2\\n' >>/etc/hosts");
  });

  it('onboards and off-boards the file of crmsh, with expected_votes (invariants 1, 9)', async () => {
    await formWith(fixture('crmsh-4.4'));
    await thereAndBack(fixture('crmsh-4.4'));
  });

  it('names an edit that was not loaded, and none of the settings that corosync stores otherwise (invariant 53)', async () => {
    const old = `  rrp_mode: passive\n  interface {\n    ringnumber: 0\n    bindnetaddr: 10.77.1.0\n    knet_link_priority: 05\n  }\n`;
    const text = PCS.replace('totem {\n', `$&${old}`).replace(
      'logging {\n',
      '$&  logger_subsys {\n subsys: QUORUM\n debug: off\n }\n',
    );
    await formWith(text);
    expect(await refusals()).toEqual([]);
    await rewrite(nodes(), () => text.replace('totem {\n', '$&  token: 60000\n  netmtu: 1400\n'));
    expect(await refusals()).toMatchObject([saying('runs in: totem.token.')]);
  });

  it('onboards and off-boards the file of pcs through a symbolic link (invariants 1, 9)', async () => {
    await formWith(PCS);
    await onNodes(`mv ${CONF} /root/kept.conf && ln -s /root/kept.conf ${CONF}`);
    await thereAndBack(PCS, '/root/kept.conf');
    await onNodes(`test -L ${CONF}`);
  });

  it.each([
    ['10.77.1.1', '10.77.1.1 # main office', 'a line of its own'],
    ['knet', 'knet # default', 'a line of its own'],
    ['aes256', '"aes256"', 'quotation marks'],
    ['two_node: 1', 'two_node: yes', 'Write 1 for on'],
    ['quorum {', 'quorum\n{', 'on the same line'],
    ['  ring0', '\u00a0\u00a0ring0', 'no-break space'],
    ['totem', '\ufefftotem', 'byte order mark'],
  ])('refuses %j written as %j, as corosync does, and names only the cause', async (from, to, cause) => {
    await rewrite(nodes(), () => PCS);
    await firstOf(nodes()).run('corosync -t');
    await rewrite(nodes(), () => PCS.replace(from, to));
    const line = PCS.split('\n').findIndex((text) => text.includes(from)) + 1;
    expect(await refusals()).toMatchObject([{ ...saying(cause), params: { line } }]);
    expect((await firstOf(nodes()).run('corosync -t', { allowFailure: true })).exitCode).not.toBe(0);
  });

  it('refuses a file without a quorum section, until corosync is restarted with one', async () => {
    await startWith(PCS.replace(/quorum \{[^}]*\}/, ''));
    expect(await refusals()).toMatchObject([{ code: 'quorum_section_missing' }]);
    await rewrite(nodes(), () => PCS);
    expect(await refusals()).toMatchObject(nodes().map(() => saying('restart corosync')));
    await formWith(PCS);
    expect(await refusals()).toEqual([]);
  });

  it('onboards and off-boards nodes without ids, listed by address or by name (invariants 1, 9)', async () => {
    const text = WITHOUT_IDS.replace('10.77.1.2', 'ring-2');
    await formWith(text);
    const { client } = world();
    await client.ask('POST', `/v1/clusters/${duo}/removal`);
    duo = await world().inventory.register('duo');
    await thereAndBack(text);
  });

  it('refuses ids that were only reloaded, and onboards once the running ones are written', async () => {
    const reloadWith = async (text: string): Promise<void> => {
      await rewrite(nodes(), () => text);
      await firstOf(nodes()).run('corosync-cfgtool -R');
    };
    await formWith(WITHOUT_IDS);
    await reloadWith(UDPU);
    expect(await refusals()).toMatchObject([saying('"nodeid: 172818689"'), saying('"nodeid: 172818690"')]);
    const advised = UDPU.replace('nodeid: 1', 'nodeid: 172818689').replace('nodeid: 2', 'nodeid: 172818690');
    await reloadWith(advised);
    await watched(world(), ['duo'], onboards);
  });

  it('refuses an arbiter that is a guest of the cluster, but only warns a cluster that already has its device', async () => {
    const { lab, inventory } = world();
    const pve = await inventory.register('pve');
    const mac = (await lab.arbiter.readFile('/sys/class/net/eth0/address')).trim().toUpperCase();
    const card = `net0: virtio=${mac},bridge=vmbr0\n`;
    const guestHas = (text: string) => lab.host('pve-2').writeFile('/etc/pve/nodes/pve-2/qemu-server/100.conf', text);
    const finding = { code: 'arbiter_is_a_guest', params: { guest: 'VM 100 on pve-2' } };

    await guestHas(card);
    expect(await refusals(pve)).toMatchObject([finding]);
    await guestHas(`net0: virtio=BC:24:11:00:00:01\n\n[snapshot]\n${card}`);
    await succeeds('onboard', pve);
    expect(await resultsOf('arbiter_apart', pve)).toEqual(['met', 'met']);

    await guestHas(card);
    expect(await resultsOf('arbiter_apart', pve)).toEqual(['failed', 'failed']);
    expect(await dryRun('rotate', pve)).toMatchObject({
      allowed: true,
      findings: [{ ...finding, severity: 'warning' }],
    });
    await succeeds('rotate', pve);
    await succeeds('offboard', pve);
  });
});
