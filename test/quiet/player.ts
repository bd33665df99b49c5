import { setTimeout as pause } from 'node:timers/promises';
import { eachOf } from '../lab/waiting.ts';
import { ACTS } from './acts.ts';
import { collectAnswers } from './answers.ts';
import { holdFor } from './disturbances.ts';
import { untilWhole, type Fleet, type Site } from './fleet.ts';
import type { Plan, PlannedEvent } from './plan.ts';
import { addressOf, type Mail, type PlayedEvent, type RunRecord } from './record.ts';
import { conditionsAt } from './truth.ts';
import { verdictsOf } from './verdict.ts';

/** Shorter than an alert takes to end, so an event may meet what is left of the one before. */
const REST_MS = 60_000;
const CLOSING_DUE_MS = 300_000;
const SITES_ASKED_AT_ONCE = 3;

type OnPlayed = (event: PlayedEvent) => Promise<void> | void;

/** Plays a plan on a fleet, and records what it did and what Umpire said. */
export class Player {
  readonly record: RunRecord;
  readonly #fleet: Fleet;
  readonly #onPlayed: OnPlayed;

  /** @param onPlayed the site's next event waits for it */
  constructor(fleet: Fleet, onPlayed: OnPlayed = () => undefined) {
    this.#fleet = fleet;
    this.#onPlayed = onPlayed;
    this.record = {
      customers: fleet.sites.map(({ customer }) => customer),
      nodes: fleet.sites.flatMap(({ nodes }) => nodes.map(({ name }) => name)),
      arbiters: [fleet.server.name, fleet.second.name],
      events: [],
      mails: [],
      samples: {},
      answers: {},
    };
  }

  receive(address: string, { subject, text }: Pick<Mail, 'subject' | 'text'>): void {
    const to = this.record.customers.find((customer) => addressOf(customer) === address) ?? null;
    this.record.mails.push({ at: Date.now(), to, subject, text });
  }

  async playAll({ before, after }: Plan): Promise<void> {
    const install = async ({ conditions }: PlayedEvent) => conditions.push(...(await this.#fleet.install()));
    if (!(await this.#play('installation and onboarding', null, install, 10_000))) return;
    await eachOf(this.#fleet.sites, SITES_ASKED_AT_ONCE, async (site) => {
      await this.#untilRead(site);
      await this.#fleet.startSampling(site);
    });
    const from = Date.now();
    if ((await this.#playInTurn(before, null)) && (await this.#playSites())) await this.#playInTurn(after, null);
    await this.#storeAnswers(from);
  }

  async #playSites(): Promise<boolean> {
    const firstPlays = await this.#playWhileStopped();
    const playSite = async (site: Site): Promise<boolean> => {
      const isFit = await (firstPlays.get(site) ?? this.#untilRead(site).then(() => true));
      return isFit && this.#playInTurn(site.events, site);
    };
    return (await Promise.all(this.#fleet.sites.map(playSite))).every(Boolean);
  }

  /** Only the service stops, and not the qnetds on its server. It starts when all these events are over. */
  async #playWhileStopped(): Promise<Map<Site, Promise<boolean>>> {
    const { server, sites } = this.#fleet;
    const plays = new Map<Site, Promise<boolean>>();
    const acts: Promise<unknown>[] = [];
    const started = Promise.withResolvers<void>();
    if (sites.every(({ whileStopped }) => whileStopped === null)) return plays;
    await server.host.run('systemctl stop umpire');
    for (const site of sites) {
      const planned = site.whileStopped;
      if (planned === null) continue;
      const actUnwatched = async (event: PlayedEvent): Promise<void> => {
        const acting = this.#act(event, planned, site).then(() => untilWhole(site.nodes));
        acts.push(acting);
        await acting;
        await started.promise;
      };
      plays.set(site, this.#play(`${planned.kind}, Umpire is stopped`, site, actUnwatched));
    }
    await Promise.allSettled(acts);
    await server.host.run('systemctl start umpire', { timeoutMs: 300_000 });
    started.resolve();
    return plays;
  }

  /** @param site null for events that concern all sites */
  async #playInTurn(events: readonly PlannedEvent[], site: Site | null): Promise<boolean> {
    const at = site ?? (this.#fleet.sites[0] as Site);
    for (const planned of events)
      if (!(await this.#play(planned.kind, site, (event) => this.#act(event, planned, at)))) return false;
    return true;
  }

  /** @returns whether the hosts are fit for another event */
  async #play(
    name: string,
    site: Site | null,
    act: (event: PlayedEvent) => Promise<unknown>,
    restMs = REST_MS,
  ): Promise<boolean> {
    const event: PlayedEvent = { name, customer: site?.customer ?? null, startedAt: Date.now(), conditions: [] };
    this.record.events.push(event);
    try {
      await act(event);
      await this.#rest(event, site ? [site] : this.#fleet.sites, restMs);
    } catch (thrown) {
      event.error = String(thrown);
    }
    await this.#onPlayed(event);
    return event.error === undefined;
  }

  #act(event: PlayedEvent, { kind, seconds, node: index }: PlannedEvent, site: Site): Promise<unknown> {
    const [node, peer] = index === 0 ? site.nodes : [site.nodes[1], site.nodes[0]];
    return ACTS[kind]({ fleet: this.#fleet, event, seconds, site, node, peer, hold: holdFor(event, [site]) });
  }

  async #rest(event: PlayedEvent, sites: readonly Site[], restMs: number): Promise<void> {
    const nodes = sites.flatMap((site) => site.nodes);
    await untilWhole(nodes);
    const deadline = Date.now() + CLOSING_DUE_MS;
    await pause(restMs);
    await this.#storeSamples(sites);
    while (this.#awaitsMessage(event) && Date.now() < deadline) await pause(3_000);
    // A device that has not yet noticed a break still shows the vote.
    await untilWhole(nodes);
  }

  /** The verdict on a whole record takes too long to ask for it this often, so it gets only the event and its own mails. */
  #awaitsMessage(event: PlayedEvent): boolean {
    const isOwn = ({ at, to, subject, text }: Mail): boolean =>
      at >= event.startedAt && [to, subject, text].some((words) => words?.includes(event.customer ?? ''));
    const part = { ...this.record, events: [event], mails: this.record.mails.filter(isOwn) };
    return verdictsOf(part, Date.now()).some(({ unclosed, untold }) => unclosed.length + untold.length > 0);
  }

  #untilRead({ cluster }: Site): Promise<unknown> {
    return this.#fleet.umpire('wait', cluster);
  }

  async #storeSamples(sites: readonly Site[]): Promise<void> {
    for (const site of sites) {
      const samples = await this.#fleet.samplesOf(site, conditionsAt(site.customer, this.record));
      if (samples) this.record.samples[site.customer] = samples;
    }
  }

  /** Each site has had its rest, which is longer than a round of readings. */
  async #storeAnswers(from: number): Promise<void> {
    const to = Date.now();
    await this.#storeSamples(this.#fleet.sites);
    await eachOf(this.#fleet.sites, SITES_ASKED_AT_ONCE, async (site) => {
      this.record.answers[site.customer] = await collectAnswers(this.#fleet, site, { from, to });
    });
  }
}
