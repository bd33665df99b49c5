import { beforeAll, describe, expect, it } from 'vitest';
import type { CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import type { EventName } from '../../fixtures/faults/recording.ts';
import { repeats } from '../../runner/selection.ts';
import { forAllTests } from '../../runner/set-up.ts';
import { startWebServer } from '../../unit/platform/webhook/web-server.ts';
import { seeded, type Chance } from '../audit/seeded.ts';
import { startApp } from '../app.ts';
import { startAlertsApp } from './alerts-app.ts';
import { ALLOWED, registerAt, settled } from '../delivery/receiver.ts';
import { Playback } from './playback.ts';
import { Replay } from './replay.ts';

/* `test/fixtures/record-faults.ts` has recorded the readings in the lab, on Debian 12. All settings are the defaults. */

const ORDERS = repeats(20);
const EVENTS = ['incident.opened', 'incident.updated', 'incident.resolved'];
/** The lab's hosts take up to this long from the beginning of a repair until their daemons run. */
const START_SECONDS = 10;

interface Message {
  readonly type: string;
  readonly timestamp: string;
  readonly data: {
    readonly diagnosis: { readonly cause: string; readonly culprits: string[] };
    readonly resolution: string;
  };
}

describe('recorded readings, in any order and with delays', () => {
  let webhookId: string;
  let seed = 0;

  const app = forAllTests(() => startAlertsApp(startApp, { config: ALLOWED }));
  const receiver = forAllTests(startWebServer);
  beforeAll(async () => {
    webhookId = (await registerAt(app, receiver, { events: EVENTS })).id;
    await app.database.write(async ({ manager }) => {
      for (const nodeId of [1, 2]) {
        const recorded = { address: `192.168.1.1${nodeId}`, name: `duo-${nodeId}`, nodeId };
        await manager.update(Node, { address: `duo-${nodeId}.example` }, recorded);
      }
    });
  });

  /** @returns what the receiver has got, with the seconds since the first event began */
  const replay = async (events: readonly [Playback, ...Playback[]], chance: Chance) => {
    const earlier = receiver.seen.length;
    const begun = await Replay.run(app, events, chance);
    await settled(app, webhookId);
    return receiver.seen.slice(earlier).map(({ body }) => {
      const { type, timestamp, data } = JSON.parse(body) as Message;
      const { cause, culprits } = data.diagnosis;
      const second = (Date.parse(timestamp) - begun) / SECOND_MS;
      return { what: `${data.resolution ?? type.replace('incident.', '')} ${cause} ${culprits.join()}`, second };
    });
  };

  /** Each order has a seed of its own, which does not depend on the other tests. */
  const inOrders = async (title: string, count: number, work: (chance: Chance, order: number) => Promise<void>) => {
    for (let order = 0; order < count; order += 1) {
      seed = [...title].reduce((sum, letter) => sum + letter.charCodeAt(0), 0) * 1_000 + order;
      await work(seeded(seed), order);
    }
  };

  it.each<[EventName, number]>([
    ['the address changes', 0],
    ['the router is away', 120],
    ['node 1 is shut down', 600 - START_SECONDS],
    ['qnetd restarts', 0],
    ['qnetd stops', 120],
    ['a device restarts', 0],
    ['a device stops', 120],
    ['corosync restarts', 0],
    ['corosync stops', 120],
    ['the arbiter is shut down', 120 - START_SECONDS],
  ])('%s, for up to %i s: no message', (name, allowed) =>
    inOrders(name, ORDERS, async (chance, order) => {
      const seconds = order === 0 ? allowed : chance.below(Math.min(allowed, 120));
      const messages = await replay([new Playback(name, 0, seconds * SECOND_MS)], chance);
      expect.soft(messages, `${seconds} s, seed ${seed}`).toEqual([]);
    }),
  );

  it('both nodes are rebooted, one after the other: no message', () =>
    inOrders('both', ORDERS, async (chance) => {
      const first = new Playback('node 1 is shut down', 0, chance.below(90 * SECOND_MS));
      const second = new Playback('node 2 is shut down', first.toMs + chance.below(30 * SECOND_MS), 60 * SECOND_MS);
      expect.soft(await replay([first, second], chance), `seed ${seed}`).toEqual([]);
    }));

  it.each<[EventName, CauseCode, string, number]>([
    ['a node crashes', 'node_down', 'duo-2', 90],
    ['the router is away', 'site_dark', 'duo-1,duo-2', 180],
    ['qnetd stops', 'qnetd_stopped', 'north', 180],
    ['the arbiter is shut down', 'arbiter_down', 'north', 180],
    ['a device stops', 'device_stopped', 'duo-2', 180],
    ['corosync stops', 'corosync_stopped', 'duo-2', 180],
    ['node 2 is shut down', 'node_shut_down', 'duo-2', 660],
  ])('%s, and that lasts: one message about %s of %s within %i s, and one at its end', (name, cause, hosts, limit) =>
    inOrders(name, ORDERS / 2, async (chance) => {
      const messages = await replay([new Playback(name, 0, (limit + 5) * SECOND_MS)], chance);
      expect
        .soft(
          messages.map(({ what }) => what),
          `seed ${seed}`,
        )
        .toEqual([`opened ${cause} ${hosts}`, `healthy ${cause} ${hosts}`]);
      expect.soft(messages[0]?.second, `seed ${seed}`).toBeLessThanOrEqual(limit);
    }),
  );

  it('a node crashes just after a short break: it is told as if it were alone', () =>
    inOrders('second', ORDERS, async (chance) => {
      const first = new Playback(chance.of(['the router is away', 'the arbiter is shut down'] as const), 0);
      const crash = new Playback('a node crashes', first.toMs + chance.below(10 * SECOND_MS), 95 * SECOND_MS);
      const [message] = await replay([first, crash], chance);
      expect.soft(message?.what, `seed ${seed}`).toBe('opened node_down duo-2');
      expect.soft(message?.second, `seed ${seed}`).toBeLessThanOrEqual(crash.fromMs / SECOND_MS + 90);
    }));

  it('the quorum is lost, and returns without the devices: a message within 30 s, and no end before they run', () =>
    inOrders('quorum', ORDERS, async (chance) => {
      const event = new Playback('corosync stops while no device runs', 0, 200 * SECOND_MS);
      const messages = await replay([event], chance);
      expect.soft(messages[0]?.second, `seed ${seed}`).toBeLessThanOrEqual(30);
      const meanwhile = messages.filter(({ second }) => second * SECOND_MS < event.repairedMs).map(({ what }) => what);
      expect.soft(meanwhile.join(), `seed ${seed}`).not.toContain('healthy');
      expect.soft(meanwhile.slice(-2), `seed ${seed}`).toContain('opened device_stopped duo-1,duo-2');
      expect.soft(messages.at(-1)?.what, `seed ${seed}`).toBe('healthy device_stopped duo-1,duo-2');
    }));
});
