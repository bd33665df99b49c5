import { addressOf } from '../../quiet/record.ts';
import { scoresOf } from '../../quiet/score.ts';
import { conditionsAt, spanOf, trueEventsOf, type TrueEvent } from '../../quiet/truth.ts';
import { pause } from '../model/time.ts';
import { STEP_MS } from '../model/world.ts';
import type { Simulation } from '../simulate.ts';
import { SimulatedFleet } from '../simulated-fleet.ts';
import { Trace } from '../trace.ts';
import { inVirtualTime } from '../virtual-time.ts';
import { ACTS, type Diary } from './acts.ts';
import { wrongAdvice } from './advice.ts';
import { watchCauses } from './causes.ts';
import { watchClaims } from './claims.ts';
import { isAlarm, messageOf, type Message, type ThreadedMail } from './messages.ts';
import { missedCauses, unendedAlarms, untoldOutages } from './missing-messages.ts';
import type { Observed, Violation } from './observed.ts';
import { faultText } from './plan-text.ts';
import { sitesOf, type Fault, type Plan } from './plan.ts';
import { watchFailures, wrongReasons } from './reasons.ts';
import { recordOf, watchConditions, watchConnections } from './record.ts';
import { wrongSeverities } from './severities.ts';
import { answers, hasUnseenQuorum, isWell } from './sight.ts';
import { Sampler } from './spans.ts';
import { wrongMessages } from './wrong-messages.ts';
import { wrongRecords } from './wrong-records.ts';

export interface Played {
  readonly violations: readonly Violation[];
  readonly messages: number;
  readonly simulatedMs: number;
  readonly digest: string;
}

/** The faults begin at 08:03:00, so that a time in a message is easy to find in the plan. */
const START_MS = 180_000;
/** Until every end is due. */
const AFTERMATH_MS = 305_000;
/** One error tends to repeat in every round of its loop. */
const MOST_ERRORS = 3;

/** @returns a list that grows with each mail */
const receiveMails = (fleet: SimulatedFleet, trace: Trace): ThreadedMail[] => {
  const mails: ThreadedMail[] = [];
  fleet.service.onMail = async ({ id, to: address, subject, text }) => {
    trace.note(`mail to ${address}: ${subject}`);
    const to = fleet.sites.find(({ customer }) => addressOf(customer) === address)?.customer ?? null;
    const { manager } = fleet.service.database.read;
    const [{ thread }] = await manager.query<[{ thread: string }]>('SELECT thread FROM deliveries WHERE id = ?', [id]);
    mails.push({ at: Date.now(), to, subject, text, thread });
  };
  return mails;
};

/** If a new alarm takes over at once, only pagers are sent the end of the old one. */
const withPagerEnds = async (messages: readonly Message[], fleet: SimulatedFleet): Promise<Message[]> => {
  type Listed = {
    readonly key: string;
    readonly resolution: string;
    readonly resolvedAt: string;
    readonly notified: boolean;
  };
  const { items } = await fleet.api<{ items: Listed[] }>('--all', 'GET', 'incidents');
  const ends = items
    .filter(({ notified }) => notified)
    .flatMap(({ key, resolution, resolvedAt }) => {
      const at = Date.parse(resolvedAt);
      // A later alarm is that of the next incident.
      const isOwn = (one: Message): boolean => one.thread === key && one.at < at + (isAlarm(one) ? 500 : 3_000);
      const thread = resolution === 'merged' ? messages.filter(isOwn) : [];
      return [...Map.groupBy(thread, ({ to }) => to).values()].flatMap((own): Message[] => {
        const last = own.at(-1) as Message;
        const isOpen = last.kind === 'alarm' || last.kind === 'update';
        return isOpen ? [{ ...last, at: Math.max(at, last.at + 1), kind: 'continued', past: [] }] : [];
      });
    });
  return [...messages, ...ends].toSorted((a, b) => a.at - b.at);
};

const playFaults = async (faults: readonly Fault[], fleet: SimulatedFleet, trace: Trace): Promise<Diary> => {
  const diary: Diary = { windows: [], stalls: [] };
  const play = async (fault: Fault): Promise<void> => {
    await pause(fault.from * 1_000);
    trace.note(faultText(fault));
    const site = fleet.sites.find(({ name }) => name === fault.site) ?? fleet.sites[0];
    if (!site) throw new Error('the fleet has no site');
    const node = fleet.world.site(site.name).nodes[fault.node];
    await ACTS[fault.kind]({ fleet, diary, ms: fault.seconds * 1_000, site, node });
  };
  await Promise.all(faults.map(play));
  for (let waited = 0; !fleet.world.sites.every(isWell); waited += 1) {
    if (waited > 300) throw new Error('the hosts have not recovered');
    await pause(1_000);
  }
  await pause(AFTERMATH_MS);
  return diary;
};

const observe = async (faults: readonly Fault[], fleet: SimulatedFleet, trace: Trace) => {
  const { world, ssh } = fleet;
  const mails = receiveMails(fleet, trace);
  await fleet.install();
  await pause(START_MS - performance.now());
  const [from, sampler, eachStep] = [Date.now(), new Sampler(), new Sampler(STEP_MS)];
  const watched = fleet.sites.map((site) => {
    const model = world.site(site.name);
    void fleet.startSampling(site);
    return {
      site,
      causes: watchCauses(site, model, sampler),
      claims: watchClaims(site, model, sampler, eachStep),
      failures: watchFailures(site, model, sampler),
      well: sampler.watch(() => isWell(model)),
      silent: sampler.watch(() => !model.nodes.some(answers)),
      unseenQuorum: sampler.watch(() => hasUnseenQuorum(model)),
      connections: model.nodes.map((node) => watchConnections(node, sampler)),
      hosts: [model.arbiter, ...model.nodes],
    };
  });
  const downtimes = sampler.watch(() => !world.arbiter.runsUmpire);
  const conditions = watchConditions(fleet, sampler);
  const diary = await playFaults(faults, fleet, trace);
  const end = Date.now();
  const customers = fleet.sites
    .filter(({ name }) => faults.some(({ site }) => (site ?? name) === name))
    .map((site) => site.customer);
  const hit = fleet.sites.filter(({ customer }) => customers.includes(customer));
  const record = await recordOf(fleet, hit, conditions(), { from, to: end });
  const claims = watched.flatMap((one) => one.claims);
  const observed: Observed = {
    ...diary,
    end,
    downtimes,
    claims,
    causes: watched.flatMap(({ causes }) => causes),
    sites: watched.map(({ site, well, silent, unseenQuorum, connections, hosts }) => ({
      site,
      well,
      silent,
      unseenQuorum,
      connections: connections.flat(),
      events: trueEventsOf(site.cluster, record),
      crashes: conditionsAt(site.cluster, record).flatMap((one): TrueEvent[] =>
        one.state === 'crashed'
          ? [
              {
                kind: 'node_down',
                node: one.hosts[0] ?? '',
                beganWithCrash: true,
                beganWithVote: false,
                ...spanOf(one),
              },
            ]
          : [],
      ),
      failedReadings: hosts.flatMap((host) => ssh.failuresOf(host)),
    })),
    messages: await withPagerEnds(
      mails.map((mail) => messageOf(mail, fleet.sites, claims)),
      fleet,
    ),
  };
  return { observed, record, mails, failures: watched.map((one) => one.failures) };
};

/** Plays overlapping faults on the model, and checks the messages and the record. Only one can play at a time. */
export const play = (
  { faults, seed }: Plan,
  { noise, directory, traced }: Omit<Simulation, 'plan' | 'seed'>,
): Promise<Played> =>
  inVirtualTime(seed, async () => {
    const trace = new Trace(traced);
    const fleet = new SimulatedFleet(seed, { sites: sitesOf(faults), before: [], after: [] }, noise, directory, trace);
    const { observed, record, mails, failures } = await observe(faults, fleet, trace).finally(() =>
      fleet.service.stop(),
    );
    const checks = [missedCauses, untoldOutages, wrongMessages, unendedAlarms, wrongSeverities, wrongAdvice];
    const violations: Violation[] = [
      ...checks.flatMap((check) => check(observed)),
      ...wrongRecords(scoresOf(record), observed),
      ...failures.flatMap((one) => wrongReasons(one, trueEventsOf(one.site.cluster, record), record)),
      ...fleet.service.errors.slice(0, MOST_ERRORS).map((text): Violation => ({ rule: 'LOGGED', sites: [], text })),
    ];
    return { violations, messages: mails.length, simulatedMs: performance.now(), digest: trace.digestWith(violations) };
  });
