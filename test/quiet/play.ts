import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { Lab } from '../lab/lab.ts';
import { ACTS } from './acts.ts';
import { holdFor } from './disturbances.ts';
import { incidentsSince, storeDatabase, storeJournals } from './evidence.ts';
import { Fleet, untilWhole, type Site } from './fleet.ts';
import { receiveMails } from './mailbox.ts';
import type { Plan, PlannedEvent } from './plan.ts';
import type { PlayedEvent, RunRecord } from './record.ts';
import { rowOf } from './table.ts';
import { hasPassed, verdictsOf, type Verdict } from './verdict.ts';

/* Plays a plan inside the network of a lab, and writes `record.json`: `play.ts PLAN DIRECTORY`. */

/** Shorter than an alert takes to end, so an event may meet what is left of the one before. */
const REST_MS = 60_000;
const CLOSING_DUE_MS = 300_000;

const [planText = '', directory = ''] = process.argv.slice(2);
const plan = JSON.parse(planText) as Plan;
const fleet = new Fleet(await Lab.attach(), plan);
const record: RunRecord = {
  customers: fleet.sites.map(({ customer }) => customer),
  nodes: fleet.sites.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
  arbiters: [fleet.server.name, fleet.second.name],
  events: [],
  mails: [],
};

const save = (): void => writeFileSync(join(directory, 'record.json'), JSON.stringify(record, null, 1));

const verdictOn = (event: PlayedEvent): Verdict =>
  verdictsOf(record, Date.now())[record.events.indexOf(event)] as Verdict;

const rest = async (event: PlayedEvent, sites: readonly Site[], restMs: number): Promise<void> => {
  const nodes = sites.flatMap((site) => site.nodes);
  await untilWhole(nodes);
  const deadline = Date.now() + CLOSING_DUE_MS;
  await pause(restMs);
  while (verdictOn(event).unclosed.length > 0 && Date.now() < deadline) await pause(3_000);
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

/** @param site null for events that concern all sites */
const playInTurn = async (events: readonly PlannedEvent[], site: Site | null): Promise<boolean> => {
  const at = site ?? (fleet.sites[0] as Site);
  for (const { kind, seconds, node: index } of events) {
    const [node, peer] = index === 0 ? at.nodes : [at.nodes[1], at.nodes[0]];
    const act = (event: PlayedEvent): Promise<unknown> =>
      ACTS[kind]({ fleet, event, seconds, site: at, node, peer, hold: holdFor(event, [at]) });
    if (!(await play(kind, site, act))) return false;
  }
  return true;
};

const playAll = async (mailPort: number): Promise<void> => {
  if (!(await play('installation and onboarding', null, () => fleet.install(mailPort), 10_000))) return;
  if (!(await playInTurn(plan.before, null))) return;
  const fit = await Promise.all(fleet.sites.map((site) => playInTurn(site.events, site)));
  if (fit.every(Boolean)) await playInTurn(plan.after, null);
};

const mailServer = await receiveMails(record, save);
await playAll(mailServer.port);
await mailServer.close();
if (!hasPassed(verdictsOf(record, Date.now()))) await storeDatabase(fleet, directory);
