import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Lab } from '../lab/lab.ts';
import type { Sampler } from '../lab/sampler.ts';
import { eachOf } from '../lab/waiting.ts';
import type { ReleasedVersion } from '../package/released-tree.ts';
import { ACTS } from './acts.ts';
import { collectAnswers } from './answers.ts';
import { holdFor } from './disturbances.ts';
import { incidentsSince, storeDatabase, storeJournals, storeQuorumJournals } from './evidence.ts';
import { Fleet, untilWhole, type Site } from './fleet.ts';
import { receiveMails } from './mailbox.ts';
import type { Plan, PlannedEvent } from './plan.ts';
import type { PlayedEvent, RunRecord } from './record.ts';
import { changesOf, SAMPLE_EVERY_MS } from './samples.ts';
import { isTrueRecord, scoresOf } from './score.ts';
import { rowOf } from './table.ts';
import { conditionsAt } from './truth.ts';
import { hasPassed, verdictsOf, type Verdict } from './verdict.ts';
import { setWrongClocks } from './wrong-clock.ts';

/* Plays a plan inside the network of a lab, and writes `record.json`: `play.ts PLAN DIRECTORY [RELEASE]`. */

/** Shorter than an alert takes to end, so an event may meet what is left of the one before. */
const REST_MS = 60_000;
const CLOSING_DUE_MS = 300_000;
const SITES_ASKED_AT_ONCE = 3;

const [planText = '', directory = '', releaseText] = process.argv.slice(2);
const plan = JSON.parse(planText) as Plan;
const release = releaseText as ReleasedVersion | undefined;
const fleet = new Fleet(await Lab.attach(), plan);
const samplers = new Map<Site, Sampler>();
const record: RunRecord = {
  release,
  customers: fleet.sites.map(({ customer }) => customer),
  nodes: fleet.sites.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
  arbiters: [fleet.server.name, fleet.second.name],
  events: [],
  mails: [],
  samples: {},
  answers: {},
};

const save = (): void => writeFileSync(join(directory, 'record.json'), JSON.stringify(record, null, 1));

const verdictOn = (event: PlayedEvent): Verdict =>
  verdictsOf(record, Date.now())[record.events.indexOf(event)] as Verdict;

const storeSamples = async (sites: readonly Site[]): Promise<void> => {
  for (const site of sites) {
    const sampled = await samplers.get(site)?.record();
    if (!sampled) continue;
    const conditions = conditionsAt(site.customer, record);
    const changes = sampled.nodes.map((node) => [
      node,
      changesOf(node, sampled.samples(node), conditions, sampled.end),
    ]);
    record.samples[site.customer] = { until: sampled.end, nodes: Object.fromEntries(changes) };
  }
};

/** No earlier release tells of the past. */
const awaitsMessage = ({ unclosed, untold }: Verdict): boolean =>
  unclosed.length > 0 || (untold.length > 0 && release === undefined);

const rest = async (event: PlayedEvent, sites: readonly Site[], restMs: number): Promise<void> => {
  const nodes = sites.flatMap((site) => site.nodes);
  await untilWhole(nodes);
  const deadline = Date.now() + CLOSING_DUE_MS;
  await pause(restMs);
  await storeSamples(sites);
  while (awaitsMessage(verdictOn(event)) && Date.now() < deadline) await pause(3_000);
  // A device that has not yet noticed a break still shows the vote.
  await untilWhole(nodes);
};

/** @returns whether the hosts are fit for another event */
const play = async (
  name: string,
  site: Site | null,
  act: (event: PlayedEvent) => Promise<unknown>,
  restMs = REST_MS,
): Promise<boolean> => {
  const event: PlayedEvent = { name, customer: site?.customer ?? null, startedAt: Date.now(), conditions: [] };
  const number = record.events.push(event) - 1;
  try {
    await act(event);
    await rest(event, site ? [site] : fleet.sites, restMs);
  } catch (thrown) {
    event.error = String(thrown);
  }
  save();
  const verdict = verdictOn(event);
  process.stdout.write(`${rowOf(verdict)}\n`);
  const hosts = [fleet.server.host, fleet.second.host, ...(site?.nodes ?? [])];
  if (!hasPassed([verdict])) {
    process.stdout.write(`${await incidentsSince(fleet, event.startedAt)}\n`);
    await storeJournals(hosts, directory, `event-${number}`);
  }
  return event.error === undefined;
};

const act = (event: PlayedEvent, { kind, seconds, node: index }: PlannedEvent, site: Site): Promise<unknown> => {
  const [node, peer] = index === 0 ? site.nodes : [site.nodes[1], site.nodes[0]];
  return ACTS[kind]({ fleet, event, seconds, site, node, peer, hold: holdFor(event, [site]) });
};

/** @param site null for events that concern all sites */
const playInTurn = async (events: readonly PlannedEvent[], site: Site | null): Promise<boolean> => {
  const at = site ?? (fleet.sites[0] as Site);
  for (const planned of events) if (!(await play(planned.kind, site, (event) => act(event, planned, at)))) return false;
  return true;
};

/** Only the service stops, and not the qnetds on its server. It starts when all these events are over. */
const playWhileStopped = async (): Promise<Map<Site, Promise<boolean>>> => {
  const plays = new Map<Site, Promise<boolean>>();
  const acts: Promise<unknown>[] = [];
  const started = Promise.withResolvers<void>();
  if (fleet.sites.every(({ whileStopped }) => whileStopped === null)) return plays;
  await fleet.server.host.run('systemctl stop umpire');
  for (const site of fleet.sites) {
    const planned = site.whileStopped;
    if (planned === null) continue;
    const actUnwatched = async (event: PlayedEvent): Promise<void> => {
      const acting = act(event, planned, site).then(() => untilWhole(site.nodes));
      acts.push(acting);
      await acting;
      await started.promise;
    };
    plays.set(site, play(`${planned.kind}, Umpire is stopped`, site, actUnwatched));
  }
  await Promise.allSettled(acts);
  await fleet.server.host.run('systemctl start umpire', { timeoutMs: 300_000 });
  started.resolve();
  return plays;
};

const untilRead = ({ cluster }: Site): Promise<unknown> => fleet.umpire('wait', cluster);

const playSites = async (): Promise<boolean> => {
  const firstPlays = await playWhileStopped();
  const playSite = async (site: Site): Promise<boolean> => {
    const isFit = await (firstPlays.get(site) ?? untilRead(site).then(() => true));
    return isFit && playInTurn(site.events, site);
  };
  return (await Promise.all(fleet.sites.map(playSite))).every(Boolean);
};

/** @returns when every node was being sampled */
const startSampling = async (): Promise<number> => {
  await eachOf(fleet.sites, SITES_ASKED_AT_ONCE, async (site) => {
    await untilRead(site);
    const sampler = fleet.lab.sampler([site.name]);
    await sampler.start(SAMPLE_EVERY_MS);
    samplers.set(site, sampler);
  });
  return Date.now();
};

/** Each site has had its rest, which is longer than a round of readings. */
const storeAnswers = async (from: number): Promise<void> => {
  const to = Date.now();
  await storeSamples(fleet.sites);
  await eachOf(fleet.sites, SITES_ASKED_AT_ONCE, async (site) => {
    record.answers[site.customer] = await collectAnswers(fleet, site, { from, to }, release === undefined);
    save();
  });
  for (const [index, score] of scoresOf(record).entries())
    if (!isTrueRecord([score])) await storeQuorumJournals(fleet.sites[index]?.nodes ?? [], directory);
};

const playAll = async (mailPort: number): Promise<void> => {
  const install = async ({ conditions }: PlayedEvent): Promise<void> => {
    await fleet.install(mailPort, release);
    for (const site of fleet.sites) if (site.hasWrongClock) conditions.push(await setWrongClocks(site));
  };
  if (!(await play('installation and onboarding', null, install, 10_000))) return;
  const from = await startSampling();
  if ((await playInTurn(plan.before, null)) && (await playSites())) await playInTurn(plan.after, null);
  await storeAnswers(from);
};

const mailServer = await receiveMails(record, save);
try {
  await playAll(mailServer.port);
} finally {
  await mailServer.close();
  save();
  const isClean = hasPassed(verdictsOf(record, Date.now())) && isTrueRecord(scoresOf(record));
  if (!isClean) await storeDatabase(fleet, directory);
}
