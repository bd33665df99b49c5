import { expect, vi } from 'vitest';
import type { Alert } from '../../../client/umpire.ts';
import type { Diagnosis } from '../../../src/diagnosis/rules/diagnosis.ts';
import { codesOf } from '../world.ts';
import type { Fault, Scene } from './fault.ts';
import { nameOf, type OnCall } from './on-call.ts';

interface Incident {
  readonly id: string;
  readonly key: string;
  readonly state: 'open' | 'resolved';
  readonly severity: Alert['severity'];
  readonly customerId: string | null;
  readonly clusterId: string | null;
  readonly diagnosis: Diagnosis;
}

const PATIENCE = { timeout: 150_000, interval: 2_000 };

/** The commands print any diagnosis in the same way, so they run only for the first fault with these kinds of incident. */
const printedKinds = new Set<string>();

/** Terminals and mails break long lines. */
const inOneLine = (text: string): string => text.replace(/\s+/g, ' ');

/** If the quorum is lost a moment after the first message, the merged incident ends with the same sentence, and without advice. */
const isAboutMerge = (message: string): boolean => message.includes('Continued in another incident');

const kindOf = ({ key }: Incident): string => key.replace(/:.*/, '');

const inWords = (incidents: readonly Incident[]): string =>
  incidents.map((one) => `${one.state} ${kindOf(one)}: ${one.diagnosis.what}`).join('\n');

/** Takes one fault from its beginning to its end. */
export class Trial {
  readonly #onCall: OnCall;
  readonly #scene: Scene;
  readonly #watched: readonly Scene[];
  #earlier = { incidents: new Set<string>(), mails: 0, chats: 0 };

  /** @param watched the clusters that have no other trial going on; that of `scene` is among them */
  constructor(onCall: OnCall, scene: Scene, watched: readonly Scene[]) {
    this.#onCall = onCall;
    this.#scene = scene;
    this.#watched = watched;
  }

  /** @returns the diagnosis on which all surfaces agreed */
  async run(fault: Fault): Promise<Diagnosis> {
    await this.untilWell();
    const incidents = new Set((await this.#incidents()).map(({ id }) => id));
    this.#earlier = { incidents, mails: this.#onCall.mails.length, chats: this.#onCall.chats.length };
    const diagnosis = await this.#injectAndRepair(fault).catch(async (failure: unknown) => {
      await Promise.allSettled([fault.restore(this.#scene)]);
      throw failure;
    });
    const opened = await this.#incidents();
    expect(opened.map(kindOf).toSorted(), await this.#historyOf(opened)).toEqual(fault.incidents.toSorted());
    expect(opened.find((one) => kindOf(one) === fault.incidents[0])?.diagnosis.what, 'once it is resolved').toBe(
      diagnosis.what,
    );
    await fault.verify?.(this.#scene);
    return diagnosis;
  }

  /** Waits until every watched vote is ok, and no incident is open. */
  untilWell(): Promise<void> {
    return vi.waitFor(async () => {
      for (const { client, clusterId } of this.#watched) {
        const { state, findings } = await client.vote(clusterId);
        expect(state, findings.map(({ message }) => message).join('\n')).toBe('ok');
      }
      expect(inWords((await this.#incidents()).filter(({ state }) => state === 'open'))).toBe('');
    }, PATIENCE);
  }

  async #injectAndRepair(fault: Fault): Promise<Diagnosis> {
    const scene = this.#scene;
    const kinds = fault.incidents.join();
    const isFirstOfItsKind = !printedKinds.has(kinds);
    printedKinds.add(kinds);
    await fault.inject(scene);
    const diagnosis = await vi.waitFor(async () => {
      const { ofVote, ofIncident } = await this.#diagnoses(fault);
      this.#expectMessages(ofIncident);
      if (!isFirstOfItsKind) return ofIncident;
      await this.#expectPrinted('umpire status', ofIncident);
      await this.#expectPrinted(`umpire vote ${scene.cluster.name}`, ofVote);
      await this.#expectPrinted(`umpire check ${scene.cluster.name}`, { ...ofVote, action: null });
      return ofIncident;
    }, PATIENCE);
    this.#expectCulprits(fault, diagnosis);
    await fault.meanwhile?.(scene, this.#onCall);
    if (!fault.isPhysical) expect(diagnosis.action, diagnosis.next).not.toBeNull();
    const culprits = fault.culprits.map((role) => scene[role]);
    if (diagnosis.action) await this.#onCall.follow(diagnosis.action, culprits);
    if (fault.isPhysical) await fault.restore(scene);
    await this.untilWell();
    return diagnosis;
  }

  /** When each alert of these incidents was open, and why. */
  async #historyOf(incidents: readonly Incident[]): Promise<string> {
    const describe = async (incident: Incident): Promise<string> => {
      const { items } = await this.#scene.client.get<{ items: Alert[] }>(`/v1/alerts?incidentId=${incident.id}`);
      const lines = items.map(
        ({ rule, openedAt, resolvedAt, findings }) =>
          `  ${rule} from ${openedAt} to ${resolvedAt}: ${codesOf(findings).join(' ')}`,
      );
      return [inWords([incident]), ...lines].join('\n');
    };
    return (await Promise.all(incidents.map(describe))).join('\n');
  }

  /** Those that were opened during this trial, except the ones about another trial's cluster or customer. */
  async #incidents(): Promise<Incident[]> {
    const { items } = await this.#scene.client.get<{ items: Incident[] }>('/v1/incidents?limit=200');
    const isWatched = (field: 'clusterId' | 'customerId', incident: Incident): boolean =>
      incident[field] === null || this.#watched.some((scene) => scene[field] === incident[field]);
    return items.filter(
      (one) => !this.#earlier.incidents.has(one.id) && isWatched('clusterId', one) && isWatched('customerId', one),
    );
  }

  /** The vote and its open incident have the same one, except that the incident of a site also names the nodes of its other clusters. */
  async #diagnoses({
    cause,
    incidents: [kind],
    findings: codes = [],
    becomesCritical,
  }: Fault): Promise<Record<'ofVote' | 'ofIncident', Diagnosis>> {
    const { client, clusterId } = this.#scene;
    const incidents = await this.#incidents();
    const incident = incidents.find((one) => one.state === 'open' && kindOf(one) === kind);
    const { diagnosis, findings } = await client.get<{ diagnosis: Diagnosis | null; findings: unknown }>(
      `/v1/clusters/${clusterId}/vote`,
    );
    if (!incident || !diagnosis) return expect.fail(`the vote: ${diagnosis?.what}\nincidents: ${inWords(incidents)}`);
    expect(diagnosis.cause, diagnosis.what).toBe(cause);
    if (becomesCritical) expect(incident.severity).toBe('critical');
    expect(codesOf(findings)).toEqual(expect.arrayContaining([...codes]));
    const { key, what, next, action } = diagnosis;
    expect(incident.diagnosis).toMatchObject({ key, cause, next, action, ...(kind !== 'site' && { what }) });
    expect(incident.diagnosis.culprits).toEqual(expect.arrayContaining([...diagnosis.culprits]));
    return { ofVote: diagnosis, ofIncident: incident.diagnosis };
  }

  #expectMessages({ what, action }: Diagnosis): void {
    const { mails, chats } = this.#onCall;
    for (const messages of [mails.slice(this.#earlier.mails), chats.slice(this.#earlier.chats)]) {
      const message = messages.map(inOneLine).findLast((text) => text.includes(what) && !isAboutMerge(text));
      expect(message, `"${what}" is in none of:\n${messages.join('\n')}`).toBeDefined();
      if (action) expect(message).toContain(action.command);
    }
  }

  async #expectPrinted(line: string, { what, action }: Diagnosis): Promise<void> {
    const printed = await this.#onCall.read(line);
    expect(inOneLine(printed), line).toContain(what);
    if (action) expect(printed, line).toContain(action.command);
  }

  #expectCulprits({ culprits, peers = [] }: Fault, { what }: Diagnosis): void {
    const scene = this.#scene;
    const [firstSentence = ''] = what.split(/(?<=\.) /);
    for (const role of culprits) expect(firstSentence).toContain(nameOf(scene[role]));
    const involved = [...culprits, ...peers].flatMap((role) => scene[role]);
    for (const host of scene.lab.allHosts.filter((one) => !involved.includes(one))) {
      expect(what).not.toContain(nameOf(host));
      expect(what).not.toContain(host.address);
    }
  }
}
