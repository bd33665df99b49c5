import { beforeAll, expect, it } from 'vitest';
import { prepareStockArbiter } from '../lab/stock-flow.ts';
import { RECONCILE, runQuoted, untilAdvised } from './advice.ts';
import type { JobView } from './client.ts';
import { setUpStockDevice } from './life/events.ts';
import { LivingCluster, onAll } from './life/living-cluster.ts';
import { MISHAPS } from './life/mishaps.ts';
import { Operator } from './life/operator.ts';
import { openAlerts, withoutDelays } from './watched-alerts.ts';
import { codesOf, describeWorld } from './world.ts';

const env = { UMPIRE_NODES_EVERY_SECONDS: '5' };

describeWorld('A cluster whose operator follows the findings', { env }, (world) => {
  let operator: Operator;

  const vote = () => world().client.vote(operator.id);
  const ofVote = async () => (await vote()).findings;
  const voteBecomes = (wanted: object) => expect.poll(vote, { timeout: 60_000, interval: 500 }).toMatchObject(wanted);

  beforeAll(async () => {
    const { lab, client } = world();
    operator = new Operator(world(), new LivingCluster(lab, 'life'));
    await Promise.all([operator.cluster.begin(2), prepareStockArbiter(lab), withoutDelays(client)]);
    await setUpStockDevice(operator.cluster);
    await operator.register();
  });

  it('has the vote of its stock device reported while it is only registered, without alerts (invariant 21)', async () => {
    const { lab, client } = world();
    const first = await vote();
    expect(codesOf(first.findings)).toEqual(['no_fresh_node_view', 'node_not_read', 'node_not_read']);
    expect(first.findings[0]?.message).toContain('ask again in a few seconds');
    const figures = {
      votes: { expected: 3, total: 3, quorum: 2, qdevice: 1 },
      lossesSurvived: { withArbiter: 1, withoutArbiter: 0 },
    };
    await voteBecomes({ state: 'ok', arbiter: { vote: 'ack' }, ...figures });
    expect(codesOf(await ofVote())).toEqual(['unexpected_device', 'arbiter_accepts_plaintext']);

    await lab.refuse('arbiter', 22);
    // Nothing is promised about a vote that only the nodes report (invariant 35).
    const lossesSurvived = { withArbiter: null, withoutArbiter: 0 };
    await voteBecomes({ state: 'unknown', arbiter: { vote: 'unknown' }, votes: figures.votes, lossesSurvived });
    await lab.heal();

    await operator.cluster.last.host.run('systemctl stop corosync-qdevice');
    const finding = await untilAdvised(ofVote, { qdevice_down: /Run "/, client_absent: /corosync-qdevice/ });
    expect(await vote()).toMatchObject({ state: 'at-risk' });
    expect(await openAlerts(client)).toEqual([]);
    await runQuoted(lab, finding);
    await voteBecomes({ state: 'ok' });
    expect(await client.get(`/v1/clusters/${operator.id}/vote-history`)).toMatchObject({ items: [] });
  });

  it('is adopted', async () => {
    const { client, inventory } = world();
    await operator.cluster.edit((text) => text.replace('tls: on', 'tls: off'));
    await onAll(operator.cluster.hosts, 'systemctl restart corosync-qdevice');
    await untilAdvised(ofVote, { unexpected_device: RECONCILE, device_without_tls: RECONCILE });
    await untilAdvised(() => operator.refusal('onboard'), { device_already_there: RECONCILE });
    const preparation = { kind: 'prepare-arbiter', arbiterId: inventory.arbiterId, dryRun: true };
    await untilAdvised(async () => (await client.post<JobView>('/v1/jobs', preparation)).findings, {
      arbiter_in_use: /Give each customer a qnetd of its own .* "umpire reconcile" and --option to=own/,
    });
    await untilAdvised(() => operator.refusal('reconcile', { to: 'own' }), {
      instance_not_there: /run: umpire prepare .+ --customer ./,
    });
    expect(await inventory.prepareArbiter('per-customer')).toMatchObject({ state: 'done' });
    await operator.reconcile({ to: 'own' });
    await operator.expectHealthy();
  });

  for (const { name, cause, ask = ofVote, advice, follow } of MISHAPS)
    it(`is healthy again after ${name}: ${Object.keys(advice).join(', ')}`, async () => {
      await cause?.(operator);
      await follow(operator, await untilAdvised(() => ask(operator), advice));
      await operator.expectHealthy();
    });
});
