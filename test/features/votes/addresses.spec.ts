/** @module-tag thorough */
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { SECOND_MS } from '../../../src/kernel/time.ts';
import { anyError } from '../../unit/any-finding.ts';
import { startApp, type TestApp } from '../app.ts';
import { addressOf } from '../fake-cluster.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { codesOf, sourcesOf, startWellApp } from './sources.ts';

const SECOND_ADDRESS = '10.88.0.1';

let first: JobsApp;
let next: TestApp | null;
/** The running service. */
const app = (): JobsApp => ({ ...first, ...next });
const { state, instance, saying, keep } = sourcesOf(app);

/** Starts a new process on the same data, with empty caches. The state is deleted, because an unchanged one would not be written again. */
const restart = async (): Promise<void> => {
  await first.database.write((tx) => tx.manager.query('DELETE FROM instance_states'));
  await first.stop();
  const { dataDirectory, cadence } = first.config;
  next = await startApp({ dataDirectory, clock: first.clock, config: { cadence } });
};

/** Reads the arbiter again; it lists node 1 under its second address. */
const lookAtArbiter = async (): Promise<void> => {
  first.clock.advance(SECOND_MS);
  await keep(
    await saying('arbiter', ({ clients = '', ...outputs }) => ({
      ...outputs,
      clients: clients.replace(`::ffff:${addressOf(1)}`, `::ffff:${SECOND_ADDRESS}`),
    })),
  );
};

const loseSight = async (): Promise<void> => {
  first.clock.advance(SECOND_MS);
  const { source, at } = await saying(1);
  await keep({ source, at, raw: { unreachable: anyError('ssh_connect_timeout', addressOf(1), 'No answer.') } });
};

beforeEach(async () => {
  next = null;
  first = await startWellApp();
  await keep(await saying(1, (outputs) => ({ ...outputs, ownAddresses: `${addressOf(1)} ${SECOND_ADDRESS}\n` })));
  await lookAtArbiter();
});
afterEach(async () => {
  await next?.stop();
  await first.close();
});

describe('a node that connects to the arbiter from its second address is recognised', () => {
  it('once it has reported its addresses', async () => {
    expect([codesOf(await instance()), codesOf(await state())]).toEqual([[], []]);
  });

  it('after a restart of the service', async () => {
    await restart();
    await lookAtArbiter();
    expect(await instance()).toMatchObject({ state: 'ok', findings: [], judgedAt: first.clock.now() });
  });

  it('while it is unreachable, even after a restart', async () => {
    await loseSight();
    await lookAtArbiter();
    expect([codesOf(await instance()), codesOf(await state())]).toEqual([[], ['node_unreachable']]);
    await restart();
    await lookAtArbiter();
    expect(await instance()).toMatchObject({ state: 'ok', findings: [], judgedAt: first.clock.now() });
  });
});
