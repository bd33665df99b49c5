import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { Umpire, type GuestPrediction, type GuestRecovery, type Guests } from '../../client/umpire.ts';
import { User } from '../cli/user.ts';
import { hasRecoveryEnded, installGuestTable } from '../lab/guest-table/install.ts';
import { guestsWhere, ROWS, SECRET } from '../lab/guest-table/rows.ts';
import type { Sync } from '../lab/guests.ts';
import { guestsOn } from '../lab/ha.ts';
import { until } from '../lab/waiting.ts';
import { byGuest, restartsOn, sidOf, startsByHand } from './guests/outcomes.ts';
import { contentOf, guestFilesOn, scriptOutputOn } from './guests/traces.ts';
import { commandsIn, pathOfPage } from './manual/pages.ts';
import { openAlerts } from './watched-alerts.ts';
import { describeWorld, stepsOf } from './world.ts';

const env = { UMPIRE_NODES_EVERY_SECONDS: '5' };
/** The service converts a node's times to its own clock, which is exact only to the duration of a reading. */
const READING_MS = 10_000;
const PATIENCE = { timeout: 120_000, interval: 1_000 };

describeWorld('The guests of a Proxmox VE node that loses power', { env }, (world) => {
  let operator: User, umpire: Umpire;
  let clusterId = '';
  let lostAt = 0;
  let syncs: readonly Sync[];
  let files: Record<string, string>;
  /** The answer before the failure. */
  let before: Guests;
  /** What the commands and the script have printed. */
  const printed: string[] = [];

  const survivor = () => world().lab.host('pve-1');
  const lost = () => world().lab.host('pve-2');
  const predictions = (): GuestPrediction[] => before.guests.filter(({ node }) => node === 'pve-2');
  const predicted = (...outcomes: readonly GuestPrediction['outcome'][]): GuestPrediction[] =>
    predictions().filter(({ outcome }) => outcomes.includes(outcome));
  const refreshed = (): Promise<Guests> => umpire.guests.get(clusterId, { refresh: 'true' });

  const run = async (...words: readonly string[]) => {
    const { exitCode, out, err } = await operator.run(...words);
    printed.push(out, err);
    return { exitCode, text: out + err };
  };

  /** The guests that `guest_down` names. */
  const alerted = async (): Promise<string[]> => {
    const alerts = (await openAlerts(world().client)).filter(({ rule }) => rule === 'guest_down');
    const subjects = alerts.flatMap(({ findings }) => findings.map(({ subject }) => subject));
    return subjects.map((subject) => subject.toLowerCase().split(' ', 2).join(':')).toSorted();
  };

  /** Waits until the record and the incident both say of each guest what the survivor shows. */
  const expectRecorded = async (): Promise<GuestRecovery[]> => {
    const running = await guestsOn(survivor());
    const expected = byGuest(predictions(), (guest) =>
      running.includes(sidOf(guest)) ? 'restarted on pve-1' : 'down',
    );
    const statesIn = (guests: readonly GuestRecovery[]) =>
      byGuest(guests, ({ state, node }) => (node === null ? state : `${state} on ${node}`));
    return vi.waitFor(async () => {
      await refreshed();
      const events = (await umpire.clusterEvents.list({ clusterId })).items.filter(({ kind }) => kind === 'node_down');
      expect(events.map(({ nodeName, guests }) => [nodeName, statesIn(guests ?? [])])).toEqual([['pve-2', expected]]);
      const incidents = (await umpire.incidents.list({ state: 'open' })).items.filter(
        ({ guests }) => guests.length > 0,
      );
      expect(incidents).not.toEqual([]);
      for (const { guests } of incidents) expect(statesIn(guests)).toEqual(expected);
      return events[0]?.guests ?? [];
    }, PATIENCE);
  };

  beforeAll(async () => {
    const { client, inventory } = world();
    operator = new User({ UMPIRE_URL: client.url, UMPIRE_TOKEN: client.token });
    umpire = new Umpire({ url: client.url, token: client.token });
    const preparing = inventory.prepareArbiter();
    syncs = await installGuestTable({ survivor: survivor(), lost: lost() });
    const prepared = await preparing;
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    files = await guestFilesOn(survivor());
    clusterId = await inventory.register('pve');
    for (const rule of ['guest_down', 'vote_at_risk']) {
      const settings = { enabled: true, severity: 'error', afterSeconds: 0, resolveAfterSeconds: 0 };
      await client.require('PUT', `/v1/alert-rules/${rule}`, settings);
    }
  }, 600_000);
  afterAll(() => operator?.[Symbol.dispose]());

  it('are counted at the end of the onboarding and beside the vote, which stays ok', async () => {
    const onboarding = await run('onboard', 'pve', '--yes');
    expect(onboarding.exitCode, onboarding.text).toBe(0);
    before = await refreshed();
    const restarting = before.guests.filter(({ outcome }) => outcome.startsWith('restarts'));
    const line = `${restarting.length} of ${before.guests.length} guests would restart`;
    expect(onboarding.text).toContain(line);
    await expect.poll(() => world().client.vote(clusterId), PATIENCE).toMatchObject({ state: 'ok' });
    expect(await run('vote', 'pve')).toEqual({ exitCode: 0, text: expect.stringContaining(line) });
    expect((await openAlerts(world().client)).filter(({ rule }) => rule.startsWith('guest'))).toEqual([]);
  });

  it('each have a prediction if they run or should run', async () => {
    const failed = guestsWhere(({ isOff, fate }) => isOff === true && fate === 'error');
    expect(predictions().map(sidOf).toSorted()).toEqual([...(await guestsOn(lost())), ...failed].toSorted());
    expect(before.verdict).toBe('exposed');
    printed.push(await scriptOutputOn(survivor()), await scriptOutputOn(lost()));
  });

  it('are listed by what-if unless they would restart, and do not change its exit code', async () => {
    const { exitCode, text } = await run('what-if', 'pve', '--down', 'pve-2');
    expect(exitCode, text).toBe(0);
    for (const { name } of predicted('by_hand', 'stays_down')) expect(text).toContain(name);
    expect(text).not.toContain('shared-disk');
  });

  it('are shown, left out and found in the fleet by the commands of the manual', async () => {
    const { total, restarting } = before.counts;
    const answers = [];
    for (const command of commandsIn(pathOfPage('guests')))
      answers.push(await run(...command.replace('acme-pve', 'pve').split(' ').slice(1)));
    const counting = (exitCode: number, guests: number, restarts = restarting) => ({
      exitCode,
      text: expect.stringContaining(`${restarts} of ${guests} guests would restart`),
    });
    expect(answers).toEqual([
      counting(1, total),
      // HA moves a guest whose first start has failed, so the survivor may have one that would restart too.
      counting(1, predictions().length, predicted('restarts', 'restarts_from_copy').length),
      counting(0, total - 1),
      { exitCode: 1, text: expect.stringContaining('nothing to confirm') },
      counting(1, total - 1),
    ]);
    expect(await run('guests', 'pve', '--needed', '105')).toEqual(counting(0, total));
  });

  it('restart by themselves exactly where that was predicted, with the predicted data (invariant 45)', async () => {
    await lost().powerOff();
    lostAt = Date.now();
    // Umpire reads throughout. For some seconds after HA has moved a guest, .rrd still has the row from the dead node.
    await until('HA has done what it can', () => refreshed().then(() => hasRecoveryEnded(survivor())), {
      withinMs: PATIENCE.timeout,
    });
    const happened = await restartsOn(survivor());
    // `unknown` equals nothing that can happen, so it fails too.
    expect(byGuest(predictions(), ({ outcome }) => (outcome === 'by_hand' ? 'stays_down' : outcome))).toEqual(
      byGuest(predictions(), (guest) => happened[sidOf(guest)] ?? 'stays_down'),
    );
    for (const { id, copyAt } of predicted('restarts_from_copy')) {
      const syncedAt = (syncs.find(({ vmid }) => vmid === id)?.syncedAt ?? 0) * 1000;
      expect(Math.abs(Date.parse(copyAt ?? '') - syncedAt), `the copy of ${id}`).toBeLessThan(READING_MS);
    }
  });

  it('are in the record and the incident as restarted or down, and those under HA cause an alert', async () => {
    const down = (await expectRecorded()).filter(({ state }) => state === 'down');
    const expected = predicted('by_hand', 'stays_down');
    expect(byGuest(down, ({ reason }) => reason?.code)).toEqual(byGuest(expected, ({ reasons }) => reasons[0]?.code));
    const failed = guestsWhere(({ fate }) => fate === 'error' || fate === 'recovery');
    await expect.poll(alerted, PATIENCE).toEqual(failed.toSorted());
  });

  it('keep their evidence through the failure, also over a restart of the service', async () => {
    await world().service.restart();
    expect(Date.parse((await refreshed()).readAt ?? '')).toBeLessThan(lostAt + READING_MS);
    const { guests } = await umpire.votes.whatIf(clusterId, { from: 'healthy', down: String(lost().nodeId) });
    expect(byGuest(guests.guests, ({ outcome }) => outcome)).toEqual(byGuest(predictions(), ({ outcome }) => outcome));
  });

  it('start by the printed command where that was predicted, and the others not by hand either', async () => {
    const { text } = await run('guests', 'pve');
    for (const guest of predicted('by_hand')) {
      expect(guest.action?.host).toBe('pve-1');
      expect(text).toContain(guest.action?.command);
      await survivor().run(guest.action?.command ?? 'false');
      expect(await guestsOn(survivor())).toContain(sidOf(guest));
    }
    const unmanaged = guestsWhere(({ fate }) => fate === 'unmanaged');
    const hopeless = predicted('stays_down')
      .map(sidOf)
      .filter((guest) => unmanaged.includes(guest));
    for (const guest of hopeless) expect(await startsByHand(guest, lost(), survivor()), guest).toBe(false);
    await expectRecorded();
  });

  it('have the same files as before Umpire came, like their storages and HA', async () => {
    expect(Object.keys(files).length).toBeGreaterThan(ROWS.length);
    // The printed command has removed its lock.
    const unlocked = { '/etc/pve/nodes/*/qemu-server/123.conf': expect.any(String) };
    expect(await guestFilesOn(survivor())).toEqual({ ...files, ...unlocked });
  });

  it('keep their notes, passwords and keys on the nodes', async () => {
    const { client, service } = world();
    const paths = [`clusters/${clusterId}/guests`, 'cluster-events', 'incidents', 'alerts', 'audit/activity'];
    const places = {
      output: printed.join('\n'),
      database: await contentOf(service.dataDirectory),
      api: JSON.stringify(await Promise.all(paths.map((path) => client.get(`/v1/${path}`)))),
    };
    // A guest's name shows that the search would find a text in that place.
    for (const [place, text] of Object.entries(places))
      expect([text.includes('shared-disk'), text.includes(SECRET)], place).toEqual([true, false]);
    expect(service.log).not.toContain(SECRET);
  });

  it('are read anew when their node is back, each on the node where it runs', { tags: 'thorough' }, async () => {
    await lost().powerOn();
    const waiting = guestsWhere(({ fate }) => fate === 'recovery');
    await expect.poll(() => guestsOn(lost()), PATIENCE).toEqual(waiting);
    const places = [
      ...(await guestsOn(survivor())).map((guest) => [guest, 'pve-1']),
      ...waiting.map((guest) => [guest, 'pve-2']),
    ];
    await vi.waitFor(async () => {
      const { guests, problem } = await refreshed();
      expect(problem).toBeNull();
      expect(byGuest(guests, ({ node }) => node)).toMatchObject(Object.fromEntries(places));
    }, PATIENCE);
    // The journal corrects the end of the failure, which must not make Umpire forget its guests.
    const failures = async () => (await umpire.clusterEvents.list({ clusterId, kind: 'node_down' })).items;
    await expect.poll(failures, PATIENCE).toMatchObject([{ source: 'journal', to: expect.any(String) }]);
    const failed = guestsWhere(({ fate }) => fate === 'error').toSorted();
    const leftDown = async () => (await refreshed()).recoveries.map(sidOf).toSorted();
    await expect.poll(leftDown, PATIENCE).toEqual(failed);
    await expect.poll(alerted, PATIENCE).toEqual(failed);
    expect(await run('status')).toEqual({ exitCode: 1, text: expect.stringContaining('The votes are ok, but') });
  });
});
