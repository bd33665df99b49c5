import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { unauthorisedClientsIn } from '../../../src/diagnosis/rules/strangers.ts';
import { Node } from '../../../src/inventory/clusters/cluster.entity.ts';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startApp, type TestApp } from '../app.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { addressOf } from '../fake-cluster.ts';
import { codesOf, sourcesOf, startWellApp } from './sources.ts';

let first: JobsApp;
let next: TestApp | null;
/** The running service. */
const app = (): JobsApp => ({ ...first, ...next });
const { state, instance, saying, keep, newest, rows } = sourcesOf(app);

/** Starts a new process on the same data, with empty caches. */
const restart = async (): Promise<void> => {
  await first.stop();
  const { dataDirectory, cadence } = first.config;
  next = await startApp({ dataDirectory, clock: first.clock, config: { cadence } });
};

const failToReach = async (id: number): Promise<void> => {
  const { source, at } = await saying(id, undefined, healthy);
  await keep({ source, at, raw: { unreachable: anyError('tunnel_absent', addressOf(id), 'No tunnel.') } });
};

let healthy: Awaited<ReturnType<typeof newest>>;

beforeEach(async () => {
  next = null;
  first = await startWellApp();
  healthy = await newest();
});
afterEach(async () => {
  await next?.stop();
  await first.close();
});

describe('a node that was shut down', () => {
  const cause = async (): Promise<unknown> =>
    (await app().admin.get(`/v1/clusters/${first.clusterId}/vote`).expect(200)).body.diagnosis?.cause;

  const readSurvivor = async (): Promise<void> => {
    const { cluster } = first.hosts;
    const node = cluster.node(addressOf(1));
    const tools = { ...cluster.viewOf(node), membershipLog: cluster.membershipLogOf(node) };
    first.clock.advance(SECOND_MS);
    await keep({ ...(await saying(1, undefined, healthy)), raw: { tools } });
  };

  it('is known as such after a restart of the service, until its peer shows a crash', async () => {
    const { down, shutDown } = first.hosts.cluster;
    for (const nodes of [down, shutDown]) nodes.add(2);
    await failToReach(2);
    await readSurvivor();
    expect(await cause()).toBe('node_shut_down');
    await restart();
    expect(await cause()).toBe('node_shut_down');
    shutDown.clear();
    await readSurvivor();
    expect(await cause()).toBe('node_down');
  });
});

describe('a site behind a router', () => {
  const [OLD, NEW] = ['198.51.100.7', '203.0.113.9'];

  /** Reads the arbiter, which lists the two nodes at these addresses. */
  const listed = async (one: string, two: string, afterSeconds = 5): Promise<void> => {
    first.clock.advance(afterSeconds * SECOND_MS);
    const moved = (list = ''): string =>
      list.replace(`:${addressOf(1)}:`, `:${one}:`).replace(`:${addressOf(2)}:`, `:${two}:`);
    await keep(await saying('arbiter', (outputs) => ({ ...outputs, clients: moved(outputs['clients']) }), healthy));
  };
  const intruders = async () =>
    unauthorisedClientsIn([await state(), await instance()].flatMap((row) => row?.findings ?? []));
  const recorded = async () => (await rows(Node)).map(({ wayIn }) => wayIn);

  beforeEach(async () => {
    await listed(OLD, OLD);
    await failToReach(2);
  });

  it('has no intruder while its nodes change to a new address, even if the service restarts', async () => {
    await restart();
    await listed(OLD, NEW);
    expect(await intruders()).toEqual([]);
    expect(await recorded()).toEqual([OLD, OLD]);
    await listed(NEW, NEW);
    expect(codesOf(await state())).toContain('site_address_changed');
    expect(await intruders()).toEqual([]);
    expect(await recorded()).toEqual([NEW, NEW]);
  });

  it('has an intruder if one node stays at the old address, although no reading changes any more', async () => {
    await listed(OLD, NEW);
    await failToReach(1);
    await listed(OLD, NEW, 25);
    await failToReach(2);
    expect(await intruders()).toMatchObject([{ code: 'client_from_elsewhere', subject: addressOf(2) }]);
    expect(await recorded()).toEqual([OLD, OLD]);
  });
});
