import {
  campaignDone,
  hasVote,
  hostOf,
  neverAtBoth,
  untilVoted,
  type Replacement,
  type TestsView,
} from '../e2e/arbiter-life.ts';
import { Inventory } from '../e2e/inventory.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { eachOf, until } from '../lab/waiting.ts';
import { done, inLab, optionsOf, PATIENTLY, record, secondsSince } from './harness/bench.ts';
import { MeasuredService } from './harness/measured-service.ts';

/*
 * How long it takes until all clusters have their vote back after their arbiter has lost power for good. Compared with a plain reboot of
 * that arbiter in the same run. Each cluster has two nodes and its own customer. Fails if a node is inquorate, or a cluster is
 * connected to two hosts.
 */
const { clusters: COUNT } = optionsOf({ clusters: 20 });
const CLUSTERS = Array.from({ length: COUNT }, (_, index) => `f${index + 1}`);

/** From the call until every node has said that it has the vote. */
const timed = async (lab: Lab, call: () => Promise<unknown>): Promise<number> => {
  const nodes = lab.clusters.flatMap((cluster) => cluster.nodes);
  const sampler = lab.sampler(CLUSTERS);
  await sampler.start();
  const hasNoVote = async (): Promise<boolean> => {
    for (const node of nodes) if (await hasVote(node)) return false;
    return true;
  };
  await until('all nodes have noticed the loss', hasNoVote, PATIENTLY);
  const begun = Date.now();
  const seconds = untilVoted(nodes).then(() => secondsSince(begun));
  await Promise.all([call(), seconds]);
  const inquorate = (await sampler.stop()).inquorate();
  if (inquorate.length > 0) throw new Error(`inquorate: ${JSON.stringify(inquorate)}`);
  return seconds;
};

const measure = async (lab: Lab): Promise<void> => {
  const { arbiter, spareArbiter: spare } = lab;
  await using service = await MeasuredService.start();
  const { client } = service;
  const inventory = await Inventory.begin(client, lab, { isolation: 'per-customer' });
  const path = `/v1/arbiters/${inventory.arbiterId}`;
  const replace = async (action: string, body = {}, meanwhile?: () => Promise<void>): Promise<void> => {
    const { campaignId } = await client.post<Replacement>(`${path}/${action}`, { ...body, oldHostIsOff: true });
    const work = () => Promise.all([campaignDone(client, campaignId), meanwhile?.()]);
    await (meanwhile ? neverAtBoth(arbiter, spare, work) : work());
  };
  /** The old host returns when half of the clusters have left it. */
  const returning = (old: LabHost) => async (): Promise<void> => {
    const left = async (): Promise<boolean> =>
      !(await lab.host(`f${Math.ceil(COUNT / 2)}-1`).readFile('/etc/corosync/corosync.conf')).includes(
        `host: ${old.address}\n`,
      );
    await until('half of the clusters have moved', left, PATIENTLY);
    await old.powerOn();
  };
  const seconds: Record<string, number> = {};
  const note = async (what: string, call: () => Promise<unknown>): Promise<void> => {
    seconds[what] = await timed(lab, call);
    console.log(`${what}: ${seconds[what]} s`);
  };
  const owners: [string, Inventory][] = [];
  for (const name of CLUSTERS) owners.push([name, await inventory.another(name)]);
  for (const [, owner] of owners) done(await owner.prepareArbiter());
  await eachOf(owners, 2, async ([name, owner]) => void done(await owner.onboard(await owner.register(name))));

  await arbiter.powerOff();
  await note('reboot', () => arbiter.powerOn());

  await lab.reset('arbiter');
  await note('rebuild at the same address', () => replace('rebuild'));

  await client.post('/v1/arbiters', {
    name: 'standby',
    credentialId: inventory.credentialId,
    ...hostOf(spare),
    standbyFor: inventory.arbiterId,
  });
  await until(
    'the standby is ready',
    async () => (await client.get<TestsView>(`${path}/tests`)).standby?.ready === true,
    PATIENTLY,
  );
  await arbiter.powerOff();
  await note('standby at another address', () => replace('promote-standby', {}, returning(arbiter)));

  const { standby } = await client.get<TestsView>(`${path}/tests`);
  await spare.powerOff();
  await lab.reset('arbiter');
  const forget = async () =>
    (await client.ask('DELETE', `/v1/arbiters/${standby?.id}`, undefined, { 'if-match': '*' })).status === 204;
  await until('the standby is deleted', forget, PATIENTLY);
  await note('rebuild at another address', () => replace('rebuild', hostOf(arbiter), returning(spare)));
  record({ clusters: COUNT, seconds });
};

await inLab({ clusters: CLUSTERS, arbiter: 'fresh', spareArbiter: true }, measure);
