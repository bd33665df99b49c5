import { readFile } from 'node:fs/promises';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { Umpire, type RebootLock } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { recordGuestStops } from '../lab/guest-stops.ts';
import type { LabHost } from '../lab/host.ts';
import { allowReboots } from '../lab/reboots.ts';
import { startWebServer, type WebServer } from '../unit/platform/webhook/web-server.ts';
import {
  AT_HOME,
  bootIdOf,
  expectOneAfterTheOther,
  expectRebooted,
  markOn,
  modesOn,
  NOTE_REBOOT,
  PATIENCE,
  placementOn,
  startGuests,
  type Pair,
} from './patch-night/hosts.ts';
import { TUNNELS_ON } from './site-access.ts';
import { SiteCustomer } from './site-customer.ts';
import { describeWorld } from './world.ts';

const env = { ...TUNNELS_ON, UMPIRE_WEBHOOK_ALLOW: '127.0.0.1/32' };
const CLUSTERS = ['pve', 'acme'];
const REBOOT = 'systemctl reboot';

/* Every interval and delay is the default, because those decide whether a reboot sends a message. */
describeWorld('Patch night', { env }, (world) => {
  let umpire: Umpire, receiver: WebServer, webhookId: string, pveId: string;
  const nodesOf = (cluster: string) => world().lab.cluster(cluster).nodes as unknown as Pair;

  beforeAll(async () => {
    const { client, inventory } = world();
    umpire = new Umpire({ url: client.url, token: client.token });
    await inventory.prepareArbiter();
    const [acme] = await Promise.all([SiteCustomer.begin(world(), 'acme'), startGuests(nodesOf('pve'))]);
    await acme.register();
    pveId = await inventory.register('pve');
    const jobs = await Promise.all([pveId, acme.clusterId].map((id) => inventory.onboard(id)));
    expect(jobs.map(({ state }) => state)).toEqual(['done', 'done']);
    receiver = await startWebServer();
    const url = `http://127.0.0.1:${receiver.port}/hook`;
    // By default, Umpire's own format gets alerts, and a chat gets incidents.
    webhookId = (await client.post<{ id: string }>('/v1/webhooks', { name: 'program', url })).id;
    await client.post('/v1/webhooks', { name: 'chat', url: `${url}/chat`, format: 'slack' });
  });
  afterAll(() => receiver?.close());

  it('invariant 55: two callers race for the nodes of one cluster, and only one node is drained', async () => {
    const nodes = nodesOf('pve');
    const stops = await recordGuestStops(nodes);
    const ask = ({ name }: LabHost) =>
      umpire.rebootLocks.create({ clusterId: pveId, node: name, owner: name, reboots: false }) as Promise<RebootLock>;
    const answers = await Promise.allSettled(nodes.map(ask));
    expect(answers.filter(({ status }) => status === 'rejected')).toMatchObject([
      { reason: { status: 409, findings: [{ code: 'lock_held' }] } },
    ]);
    const [lock] = answers.flatMap((answer) => (answer.status === 'fulfilled' ? [answer.value] : [])) as [RebootLock];
    const [winner, loser] = (lock.nodeName === nodes[0].name ? nodes : nodes.toReversed()) as Pair;
    await expect.poll(() => umpire.rebootLocks.get(lock.id), PATIENCE).toMatchObject({ state: 'granted' });
    expect(await modesOn(loser)).toEqual({ [winner.name]: 'maintenance', [loser.name]: 'online' });
    expect(await placementOn([winner, loser])).toEqual([[], AT_HOME.flat().toSorted()]);

    await umpire.rebootLocks.release(lock.id, { owner: winner.name });
    await expect.poll(() => umpire.rebootLocks.get(lock.id), PATIENCE).toMatchObject({ state: 'released' });
    expect([await placementOn(nodes), await stops()]).toEqual([AT_HOME, []]);
  });

  it('invariant 55: umpire patch reboots every node, with quorum throughout, no stopped guest and no message', async () => {
    const { client, lab } = world();
    const nodes = CLUSTERS.flatMap(nodesOf);
    using operator = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    await using reboots = await allowReboots(lab, nodes);
    const log = operator.file('reboots', '');
    // No connection gets into the site, so its nodes are rebooted as by the agent of a management tool.
    const agents = nodesOf('acme').map(async (node) => {
      const words = (await node.enter(REBOOT)).map((word) => `'${word.replaceAll("'", `'\\''`)}'`);
      return `${node.name}) ${words.join(' ')} ;;`;
    });
    const script = `${NOTE_REBOOT} >>${log}
      case $UMPIRE_NODE in
        ${(await Promise.all(agents)).join('\n')}
        *) ${reboots.ssh} "$UMPIRE_NODE_ADDRESS" ${REBOOT} ;;
      esac`;
    const bootIds = await Promise.all(nodes.map(bootIdOf));
    const stops = await recordGuestStops(nodesOf('pve'));
    const sampler = lab.sampler(CLUSTERS);
    await sampler.start();

    const { exitCode, out, err } = await operator.run('patch', 'pve', 'office', '--yes', '--', 'sh', '-c', script);
    const record = await sampler.stop();
    expect(exitCode, out + err).toBe(0);

    await expectRebooted(nodes, bootIds);
    for (const cluster of CLUSTERS) expectOneAfterTheOther(record, nodesOf(cluster), await readFile(log, 'utf8'));
    expect([await placementOn(nodesOf('pve')), await stops()]).toEqual([AT_HOME, []]);
    expect(await modesOn(lab.host('pve-1'))).toEqual({ 'pve-1': 'online', 'pve-2': 'online' });
    expect(await Promise.all(nodes.map(markOn))).toEqual(['', '', '', '']);

    // No alert is left that could still send a message, and the receiver would have got one.
    const openRules = async () =>
      (await client.get<{ items: { rule: string }[] }>('/v1/alerts?state=open')).items.map(({ rule }) => rule);
    await expect
      .poll(async () => (await openRules()).filter((rule) => rule !== 'not_conformant'), PATIENCE)
      .toEqual([]);
    await client.post(`/v1/webhooks/${webhookId}/test`, {});
    await expect.poll(() => receiver.seen.length, PATIENCE).toBeGreaterThan(0);
    expect(receiver.seen.map(({ body }) => JSON.parse(body))).toMatchObject([{ type: 'test' }]);
  }, 600_000);
});
