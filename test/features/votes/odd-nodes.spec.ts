import { randomBytes } from 'node:crypto';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { AuditEventRow } from '../../../src/audit/audit-event.entity.ts';
import { TranscriptEntry } from '../../../src/changes/engine/records/job.entity.ts';
import { Transcriber } from '../../../src/changes/engine/records/transcriber.ts';
import { MINUTE_MS, SECOND_MS } from '../../../src/kernel/time.ts';
import { sha256 } from '../../../src/platform/crypto/digest.ts';
import { RecordEvents } from '../../../src/votes/evaluate/record-events.ts';
import { ofCluster, type Condition } from '../../../src/votes/rules/events/event.ts';
import { ClusterEventRow } from '../../../src/votes/store/events/cluster-event.entity.ts';
import type { NewReading } from '../../../src/votes/store/source.ts';
import { Reading, VoteTransition } from '../../../src/votes/store/vote.entity.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { addressOf } from '../fake-cluster.ts';
import { shown } from '../records/requests.ts';
import { codesOf, sourcesOf, startWellApp, withoutTheVote } from './sources.ts';

const FINDING = 'node_output_excessive';
const KIB = 1024;

let app: JobsApp;
const { rows, state, saying, keep } = sourcesOf(() => app);

const complaining = (reading: NewReading, bytes: number): NewReading => {
  const tools = 'tools' in reading.raw ? reading.raw.tools : {};
  const quorum = { exitCode: 0, stdout: '', ...tools['quorum'], stderr: randomBytes(bytes / 2).toString('hex') };
  return { ...reading, raw: { tools: { ...tools, quorum } } };
};

onEachDatabase('a node that prints too much, or keeps changing', (start) => {
  let well: NewReading;
  let arbiter: NewReading;
  beforeEach(async () => {
    app = await startWellApp(start);
    [well, arbiter] = [await saying(1), await saying('arbiter')];
  });
  afterEach(() => app.close());

  const after = (durationMs: number, reading: NewReading): Promise<void> => {
    app.clock.advance(durationMs);
    return keep(...[arbiter, reading].map((one) => ({ ...one, at: app.clock.now() })));
  };
  const sizesOf = async (kind: string): Promise<number[]> =>
    (await rows(Reading))
      .filter(
        ({ source, nodeId }) => source === kind && well.source.kind !== 'arbiter' && nodeId === well.source.nodeId,
      )
      .map(({ raw }) => Buffer.byteLength(raw));

  it('adds a few KiB for a reading, keeps its true state, and is named in a warning until it stops', async () => {
    const lost = await saying(1, withoutTheVote);
    for (let round = 0; round < 5; round += 1) {
      await after(10 * MINUTE_MS, complaining(well, 800_000));
      await app.tick('evaluate-alerts');
    }
    expect(Math.max(...(await sizesOf('node')))).toBeLessThanOrEqual(8 * KIB);
    const finding = { code: FINDING, severity: 'info', subject: addressOf(1), params: { reason: 'size' } };
    expect(await state()).toMatchObject({ state: 'ok', findings: [finding] });
    const { items } = await shown(app.admin, '/v1/alerts?state=open');
    expect(items).toMatchObject([{ rule: FINDING, severity: 'warning', findings: [finding] }]);
    await app.tick('update-incidents');
    expect(JSON.stringify(await shown(app.admin, '/v1/incidents'))).toContain(`${addressOf(1)} prints more than`);

    await after(SECOND_MS, complaining(lost, 800_000));
    expect(await state()).toMatchObject({ state: 'at-risk' });
    for (let round = 0; round < 2; round += 1) await after(8 * MINUTE_MS, well);
    expect(await state()).toMatchObject({ state: 'ok', findings: [] });
  });

  it('cannot exceed its budget through its agent, whose bad news still counts', async () => {
    const pushed = (reading: NewReading) => ({ ...reading, source: { ...reading.source, kind: 'push' } }) as NewReading;
    const lost = await saying(1, withoutTheVote);
    const reports = Array.from({ length: 1_000 }, () => ({ ...pushed(complaining(well, 1_000)), at: app.clock.now() }));
    await keep(...reports);
    await after(MINUTE_MS, pushed(well));
    expect((await sizesOf('push')).reduce((sum, bytes) => sum + bytes)).toBeLessThan(1.5 * KIB * KIB);
    expect(await state()).toMatchObject({ state: 'ok', findings: [{ code: FINDING, params: { reason: 'rate' } }] });

    await after(MINUTE_MS, pushed(lost));
    expect(await state()).toMatchObject({ state: 'at-risk' });
    // In an outage, the readings of healthy nodes keep changing too.
    expect(codesOf(await state())).not.toContain(FINDING);
  });

  it('adds no more history after 200 changes, and that time does not count as having the vote', async () => {
    const lost = await saying(1, withoutTheVote);
    const history = async () => (await rows(VoteTransition)).toSorted((a, b) => (a.id < b.id ? -1 : 1));
    const events = () => app.database.read.manager.countBy(AuditEventRow, { kind: 'vote.changed' });
    const flap = async (times: number): Promise<void> => {
      for (let round = 0; round < times; round += 1) for (const one of [lost, well]) await after(SECOND_MS, one);
    };
    await flap(101);
    const before = [(await history()).length, await events()];
    await flap(10);
    expect([(await history()).length, await events()]).toEqual(before);
    await after(SECOND_MS, lost);
    expect(await state()).toMatchObject({ state: 'at-risk' });
    const flapping = { to: 'unknown', presence: 'unknown', findings: [{ code: 'vote_flapping' }] };
    expect((await history()).slice(-2)).toMatchObject([flapping, { to: 'at-risk', at: app.clock.now() }]);

    await after(10 * MINUTE_MS, well);
    expect((await history()).slice(-4).map(({ to }) => to)).toEqual(['unknown', 'at-risk', 'unknown', 'ok']);
  });

  it('has its first hundred outages of a day on record, the last, and a loss of quorum after them', async () => {
    const { clusterId: id, customerId } = (await state()) ?? expect.fail();
    const events = app.umpire.app.get(RecordEvents, { strict: false });
    const down = { ...ofCluster('node_down'), address: addressOf(1) };
    await app.database.write(async (tx) => {
      for (let round = 0; round < 120; round += 1) {
        app.clock.advance(SECOND_MS);
        const check = { cluster: { id, customerId }, nodeCount: 2, at: app.clock.now() };
        const conditions = round === 110 ? [down, ofCluster('no_quorum')] : [down];
        await events.run(tx, [{ ...check, conditions }], check.at);
        await events.run(tx, [{ ...check, conditions: [] }], check.at);
      }
    });
    const { node_down: outages = [], no_quorum: stops } = Object.groupBy(
      await rows(ClusterEventRow),
      (one) => one.kind,
    );
    expect([outages.length, Math.max(...outages.map(({ from }) => from))]).toEqual([101, app.clock.now()]);
    expect(stops).toHaveLength(1);
  });

  it('keeps a long outage on record, although a hundred brief ones came before it, and another after it', async () => {
    const { clusterId: id, customerId } = (await state()) ?? expect.fail();
    const events = app.umpire.app.get(RecordEvents, { strict: false });
    const cluster = { id, customerId };
    const lengths = [...Array.from({ length: 100 }, () => SECOND_MS), 10 * MINUTE_MS, 9 * MINUTE_MS, SECOND_MS];
    await app.database.write(async (tx) => {
      const checkAfter = (ms: number, conditions: Condition[]): Promise<unknown> => {
        app.clock.advance(ms);
        return events.run(tx, [{ cluster, nodeCount: 2, at: app.clock.now(), conditions }], app.clock.now());
      };
      for (const length of lengths) {
        await checkAfter(SECOND_MS, [ofCluster('no_quorum')]);
        await checkAfter(length, []);
      }
    });
    const stops = (await rows(ClusterEventRow)).filter(({ kind }) => kind === 'no_quorum');
    const kept = stops.toSorted((a, b) => a.from - b.from).map(({ from, to }) => (to ?? Infinity) - from);
    expect(kept.slice(100)).toEqual([10 * MINUTE_MS, SECOND_MS]);
  });

  it('cannot fill the transcript of a job, which keeps the digests and the output of other hosts', async () => {
    const { jobId } = (await rows(TranscriptEntry))[0] ?? expect.fail('the onboarding has no transcript');
    const observe = app.umpire.app.get(Transcriber, { strict: false }).live(jobId, () => 'odd');
    const output = 'x'.repeat(100_000);
    const record = { shown: 'a', asRoot: false, exitCode: 0, startedAt: app.clock.now(), durationMs: 1 };
    for (const host of [...Array.from({ length: 40 }, () => addressOf(1)), addressOf(2)])
      await observe({ ...record, host: host as never, stdout: output, stderr: output });
    const entries = (await rows(TranscriptEntry)).filter(({ step }) => step === 'odd');
    const storedOf = (address: string): number =>
      entries.reduce(
        (sum, { host, stdout, stderr }) => sum + (host === address ? stdout.length + stderr.length : 0),
        0,
      );
    expect(storedOf(addressOf(1))).toBeLessThan(700 * KIB);
    expect(storedOf(addressOf(2))).toBeGreaterThan(128 * KIB);
    expect(new Set(entries.map(({ stdoutSha256 }) => stdoutSha256))).toEqual(new Set([sha256(output)]));
  });
});
