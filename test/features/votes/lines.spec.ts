/** @module-tag thorough */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { Vote } from '../../../client/umpire.ts';
import type { TcpConnection } from '../../../src/corosync/tools/ss.ts';
import { Arbiter, QnetdInstance } from '../../../src/inventory/arbiters/arbiter.entity.ts';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import { LinesStore } from '../../../src/votes/store/lines.store.ts';
import { MeasureLines } from '../../../src/votes/watch/measure-lines.ts';
import { report, told } from '../../unit/corosync/facts/frames.ts';
import { linesOf } from '../../unit/corosync/tools/print-ss.ts';
import { created, type JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { DOWN, sourcesOf, startWellApp } from './sources.ts';

interface Minute {
  /** By the position of the node. */
  readonly line?: (position: number) => Partial<TcpConnection>;
  /** The port from which both nodes connect. */
  readonly port?: number;
  readonly printed?: Readonly<Record<string, ToolOutput>>;
  /** Since the check before, if that was not a minute ago. */
  readonly afterMs?: number;
  readonly hasChanged?: boolean;
}

onEachDatabasePreferringPostgres('the lines to the arbiter', (start) => {
  let app: JobsApp;
  let healthy: Awaited<ReturnType<typeof newest>>;
  let minute = 0;
  const { rows, newest, saying, keep, sweep } = sourcesOf(() => app);

  beforeEach(async () => {
    app = await startWellApp(start);
    healthy = await newest();
    // Each test begins like a process that has just started.
    app.umpire.app.get(MeasureLines).forget(app.arbiterId);
  });
  afterEach(() => app.close());

  /** Lets minutes pass, in each of which the arbiter is checked and measured. */
  const pass = async (count: number, minuteOf: (minute: number) => Minute = () => ({})): Promise<void> => {
    const [arbiter = expect.fail()] = await rows(Arbiter);
    for (const end = minute + count; minute < end; minute += 1) {
      const { line, port = 40_000, printed, afterMs = MINUTE_MS, hasChanged = false } = minuteOf(minute);
      const list = app.hosts.cluster
        .arbiterView()
        .clients.stdout.replaceAll(/(?<=Client address:.*:)\d+$/gm, `${port}`);
      const sections = linesOf({ stock: list }, (position) => ({ sent: 8 * minute, ...line?.(position) }));
      app.hosts.before('look-lines.sh', ({ args }) => told(report({ ...sections, ...printed }, args[0] ?? '')));
      app.clock.advance(afterMs);
      await keep(await saying('arbiter', (outputs) => ({ ...outputs, clients: list }), healthy));
      await app.umpire.app.get(MeasureLines).runIfDue(arbiter, await rows(QnetdInstance), hasChanged);
    }
  };
  const vote = async (): Promise<Vote> => (await app.admin.get(`/v1/clusters/${app.clusterId}/vote`).expect(200)).body;
  const seriesOfSecondNode = async () => {
    const { text } = await app.nobody.get('/metrics').expect(200);
    return text.match(/^umpire_line.*node_id="2".*$/gm)?.map((line) => line.replace(/\{.*\}/, ''));
  };
  const reconnections = async () => (await vote()).lines.map((line) => line.reconnections);

  it('are shown for each node, and cost no write while they are steady', async () => {
    const jittering = (at: number): Minute => ({ line: () => ({ roundTripMs: 12 + (at % 7) }) });
    await pass(16, jittering);
    const put = vi.spyOn(app.umpire.app.get(LinesStore), 'put');
    await pass(60, jittering);
    expect(put).not.toHaveBeenCalled();
    const good = { roundTripMs: expect.closeTo(15, -1), retransmittedPercent: 0, reconnections: 0, findings: [] };
    expect((await vote()).lines).toMatchObject([1, 2].map((nodeId) => ({ nodeId, ...good })));
  });

  it('have findings and metrics if they are bad, while the vote stays ok', async () => {
    await pass(16, (at) => ({
      line: (position) => (position === 1 ? { roundTripMs: 800, retransmitted: 2 * at } : {}),
    }));
    const { state, findings, diagnosis, lines } = await vote();
    expect({ state, findings, diagnosis }).toEqual({ state: 'ok', findings: [], diagnosis: null });
    expect(lines.map((line) => line.findings)).toMatchObject([
      [],
      [
        { code: 'line_slow', subject: '10.77.1.2', params: { roundTripMs: 800 }, remedy: expect.any(String) },
        { code: 'line_loses_packets', params: { retransmittedPercent: 25 } },
      ],
    ]);
    // A vote whose freshness was not extended yet has no figures in the metrics.
    await sweep();
    await expect
      .poll(seriesOfSecondNode)
      .toEqual([
        'umpire_line_round_trip_seconds 0.8',
        'umpire_line_retransmitted_ratio 0.25',
        'umpire_line_reconnections 0',
      ]);
  });

  it('count reconnections, but not those after a job, an outage of the arbiter or a restart of qnetd', async () => {
    await pass(5);
    await app.ended(await created(app.admin, '/v1/jobs', { kind: 'verify', clusterId: app.clusterId }, 202));
    await pass(3, () => ({ port: 40_001 }));
    await keep(await saying('arbiter', () => ({ status: DOWN, clients: DOWN }), healthy));
    await pass(3, () => ({ port: 40_002 }));
    const printed = { 'started.stock': told('later\n') };
    await pass(3, () => ({ port: 40_003, printed }));
    expect(await reconnections()).toEqual([0, 0]);

    await pass(6, (at) => ({ port: 41_000 + at, printed }));
    expect(await reconnections()).toEqual([6, 6]);
    expect((await vote()).lines[0]?.findings).toMatchObject([{ code: 'line_reconnects' }]);
  });

  it('count a break in the first minute after a start, and breaks that follow each other within a minute', async () => {
    await pass(7, (at) => ({ port: 41_000 + at, afterMs: 20_000, hasChanged: at > 0 }));
    expect(await reconnections()).toEqual([6, 6]);
  });

  it('are measured no more than three times a minute, however often the arbiter shows a change', async () => {
    const earlier = app.hosts.calls.length;
    await pass(12, () => ({ afterMs: 5_000, hasChanged: true }));
    expect(app.hosts.calls.slice(earlier).filter(({ script }) => script === 'look-lines.sh')).toHaveLength(3);
  });

  it('stay unknown if the arbiter has no ss, which the log says once', async () => {
    await pass(5, () => ({ printed: { connections: { exitCode: 127, stdout: '', stderr: 'ss: not found' } } }));
    expect(await vote()).toMatchObject({ state: 'ok', lines: [{ roundTripMs: null }, { roundTripMs: null }] });
    expect(app.logged().match(/are not measured/g)).toHaveLength(1);
  });
});
