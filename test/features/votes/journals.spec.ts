import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import type { ClusterEvent, VoteChange } from '../../../client/umpire.ts';
import type { HostAddress } from '../../../src/kernel/names.ts';
import { HOUR_MS, iso, plus, SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import { ReadJournals } from '../../../src/votes/read/read-journals.ts';
import { JournalCursor } from '../../../src/votes/store/events/journal-cursor.entity.ts';
import { WatchVotes } from '../../../src/votes/watch/watch-votes.ts';
import type { JobsApp } from '../changes/jobs-app.ts';
import { onEachDatabase } from '../each-database.ts';
import { told } from '../fake-cluster.ts';
import { DOWN, sourcesOf, startWellApp } from './sources.ts';

const BOOT = '215c192a-f621-428a-bf1c-848dee905409';
const UPTIME = 1000;

onEachDatabase('the journals of the nodes', (start) => {
  let app: JobsApp;
  let begin: Instant;
  const { rows } = sourcesOf(() => app);
  const at = (seconds: number): string => iso(plus(begin, seconds * SECOND_MS));
  const list = async <T>(path: string): Promise<T[]> => (await app.admin.get(`/v1/${path}`).expect(200)).body.items;
  const events = () => list<ClusterEvent>(`cluster-events?clusterId=${app.clusterId}`);
  const history = async (query = '') =>
    (await list<VoteChange>(`clusters/${app.clusterId}/vote-history?from=${at(1)}&${query}`)).toReversed();
  const asked = (): number => app.hosts.calls.filter(({ script }) => script === 'look-journal.sh').length;

  /** @param lines what each node has logged, newest first, with seconds since the start of the test. The device has then reconnected */
  const read = async (...lines: readonly string[]): Promise<void> => {
    const uptime = UPTIME + (app.clock.now() - begin) / SECOND_MS;
    for (const node of app.hosts.cluster.nodes) {
      const entries = lines.map((line) => line.replace(/^\d+/, (time) => `${UPTIME + Number(time)}.000`));
      const head = `boot ${BOOT.replaceAll('-', '')} 1.000 1.000 ${uptime}.000 ${uptime}.000`;
      const { stdout } = app.hosts.cluster.viewOf(node).device;
      app.hosts.printed.set(node.address, {
        boot: told(`${BOOT} ${uptime}.00\n`),
        journal: told([head, ...entries, 'complete\n'].join('\n')),
        ...(lines.length > 0 && {
          device: told(stdout.replace(/(Connected since:\s+)\d{4}/, `$1${2100 + Number.parseInt(lines[0] ?? '', 10)}`)),
        }),
      });
    }
    // One after the other: the clock stands still, so a state that changed after the nodes were read would seem to be the same.
    await app.tick('look-at-arbiter', 'look-at-nodes');
  };
  const SWITCH = ['168 quorate', '160 unconnected 60000', '100 inquorate'];
  const leaveUnwatched = (): void => app.clock.advance(6 * HOUR_MS);

  beforeEach(async () => {
    app = await startWellApp(start);
    begin = app.clock.now();
    await read();
  });
  afterEach(() => app.close());

  it('are not read on a quiet day, and nothing is stored for them', async () => {
    const cursors = await rows(JournalCursor);
    for (let round = 0; round < 3; round += 1) {
      app.clock.advance(60 * SECOND_MS);
      await read();
    }
    expect([asked(), cursors.length, await rows(JournalCursor), await events()]).toEqual([0, 1, cursors, []]);
  });

  it('date what began while a busy server was still processing the last answers', async () => {
    const journals = app.umpire.app.get(ReadJournals, { strict: false });
    const run = journals.run.bind(journals);
    vi.spyOn(journals, 'run').mockImplementationOnce((...round) => {
      app.clock.advance(9 * SECOND_MS);
      return run(...round);
    });
    app.clock.advance(200 * SECOND_MS);
    await read(...SWITCH);
    app.clock.advance(60 * SECOND_MS);
    await read('240 quorate', '203 inquorate');
    expect((await events()).filter(({ kind }) => kind === 'no_quorum').map(({ from }) => from)).toContain(at(203));
  });

  it('remove a brief doubt about the vote as a whole, also if the nodes were read in the middle of it', async () => {
    const { cluster } = app.hosts;
    const RESTART = ['6 device_start'];
    const down = { exitCode: 3, stdout: '', stderr: DOWN };
    const qnetdIsStarting = vi.spyOn(cluster, 'arbiterView').mockReturnValue({ status: down, clients: down });
    app.clock.advance(5 * SECOND_MS);
    await read();
    app.clock.advance(2 * SECOND_MS);
    await read(...RESTART);
    qnetdIsStarting.mockRestore();
    for (const seconds of [4, 10]) {
      app.clock.advance(seconds * SECOND_MS);
      await read(...RESTART);
    }
    expect((await history('asSeen=true')).map(({ to }) => to)).toEqual(['at-risk', 'ok']);
    expect([await events(), await history()]).toEqual([[], []]);
  });

  it('add no second interruption if the arbiter still shows the end of an event when the nodes are whole', async () => {
    const { cluster } = app.hosts;
    const { status, clients } = cluster.arbiterView();
    const refusing = { ...clients, stdout: clients.stdout.replace(/(Vote:\s+).*/, '$1NACK (NACK)') };
    const arbiterLags = vi.spyOn(cluster, 'arbiterView').mockReturnValue({ status, clients: refusing });
    // The change is seen two seconds before the journals are read.
    const journalsWait = vi.spyOn(app.umpire.app.get(ReadJournals, { strict: false }), 'run').mockResolvedValue();
    app.clock.advance(170 * SECOND_MS);
    await read(...SWITCH);
    journalsWait.mockRestore();
    app.clock.advance(2 * SECOND_MS);
    await read(...SWITCH);
    arbiterLags.mockRestore();
    for (const seconds of [3, 10]) {
      app.clock.advance(seconds * SECOND_MS);
      await read(...SWITCH);
    }
    const seen = (await history('asSeen=true')).flatMap(({ findings }) => findings.map(({ code }) => code));
    expect(seen).toContain('client_vote_refused');
    expect((await history()).filter((change) => change.at >= at(168))).toMatchObject([{ at: at(168), to: 'ok' }]);
  });

  it('are read once while the devices alternate between connecting and having failed', async () => {
    const { hosts } = app;
    hosts.cluster.arbiterIsDown = true;
    const counts: number[] = [];
    for (const state of ['Connecting', 'Connecting', 'Connect failed', 'Connecting', 'Connect failed']) {
      app.clock.advance(SECOND_MS);
      for (const node of hosts.cluster.nodes) {
        const device = told(hosts.cluster.viewOf(node).device.stdout.replace('Connecting', state));
        const boot = told(`${BOOT} ${UPTIME + (app.clock.now() - begin) / SECOND_MS}.00\n`);
        hosts.printed.set(node.address, { ...hosts.printed.get(node.address), device, boot });
      }
      await app.umpire.app.get(WatchVotes, { strict: false }).soon(app.clusterId);
      await app.tick('read-after-job');
      counts.push(asked());
    }
    expect(counts[1]).toBeGreaterThan(0);
    expect(counts.at(-1)).toBe(counts[1]);
  });

  it('are not needed to know that nothing happened while Umpire was stopped', async () => {
    leaveUnwatched();
    await read();
    await read();
    expect([asked(), await events(), await history()]).toEqual([0, [], []]);
    expect((await history('asSeen=true')).map(({ to }) => to)).toEqual(['unknown', 'ok']);
  });

  it('add a loss of quorum to the events, the vote history and the availability, once (invariant 44)', async () => {
    leaveUnwatched();
    for (let round = 0; round < 3; round += 1) await read(...SWITCH);
    const learned = { source: 'journal', learnedAt: iso(app.clock.now()) };
    expect((await events()).toSorted((a, b) => a.kind.localeCompare(b.kind))).toMatchObject([
      { kind: 'no_quorum', from: at(100), to: at(168), ...learned },
      { kind: 'no_vote', from: at(100), to: at(168), ...learned },
    ]);
    expect(await history()).toMatchObject([
      {
        at: at(100),
        from: 'ok',
        to: 'lost',
        findings: expect.arrayContaining([expect.objectContaining({ code: 'quorum_lost' })]),
        ...learned,
      },
      { at: at(168), from: 'lost', to: 'ok', ...learned },
    ]);
    const { body } = await app.admin.get(`/v1/clusters/${app.clusterId}/availability?from=${at(1)}&to=${at(20_000)}`);
    expect(body).toMatchObject({ seconds: { absent: 68, unknown: 0 }, incidentCount: 1 });
    const before = asked();
    await read(...SWITCH);
    expect(asked()).toBe(before);
  });

  it('leave the time unknown if they cannot be read, and are not asked for ever', async () => {
    app.hosts.before('look-journal.sh', ({ address }) =>
      Promise.reject(new SshFailure('ssh_connect_timeout', address as HostAddress)),
    );
    leaveUnwatched();
    for (let round = 0; round < 7; round += 1) await read(...SWITCH);
    expect(await events()).toMatchObject([{ kind: 'unchecked', source: 'check', to: iso(app.clock.now()) }]);
    expect((await history()).map(({ to }) => to)).toEqual(['unknown', 'ok']);
    const before = asked();
    await read(...SWITCH);
    expect(asked()).toBe(before);
  });

  it('are still read after a few failures', async () => {
    let failures = 6;
    app.hosts.before('look-journal.sh', ({ address }) =>
      (failures -= 1) < 0
        ? Promise.resolve()
        : Promise.reject(new SshFailure('ssh_connect_timeout', address as HostAddress)),
    );
    leaveUnwatched();
    for (let round = 0; round < 5; round += 1) await read(...SWITCH);
    expect(await events()).toContainEqual(expect.objectContaining({ kind: 'no_quorum', source: 'journal' }));
  });

  it('are listed page by page in the order in which things happened', async () => {
    leaveUnwatched();
    await read('560 unconnected 60000', ...SWITCH);
    const pages: string[] = [];
    for (let cursor = ''; pages.length < 5;) {
      const { body } = await app.admin
        .get(`/v1/cluster-events?arbiterId=${app.arbiterId}&limit=1${cursor}`)
        .expect(200);
      pages.push(body.items[0].from);
      if (body.nextCursor === null) break;
      cursor = `&cursor=${body.nextCursor}`;
    }
    expect(pages).toEqual([at(500), at(100), at(100)]);
  });
});
