import type { Incident } from '../../../client/umpire.ts';
import { SECOND_MS, type Instant } from '../../../src/kernel/time.ts';
import type { InstanceStateRow } from '../../../src/votes/store/vote.entity.ts';
import type { AlertsApp } from './alerts-app.ts';
import { found, type Vote } from './troubled-votes.ts';

/** For this many seconds, the cluster and its qnetd are in these states. */
export type Phase = readonly [seconds: number, vote: Vote, instance?: Partial<InstanceStateRow>];

export const ARBITER_DOWN = { state: 'unreachable', findings: [found('ssh_connect_timeout', 'north')] } as const;
export const QNETD_DOWN = { state: 'degraded', findings: [found('qnetd_down', 'north')] } as const;

export const STEP_SECONDS = 5;

/** Plays the phases of an event, and reports what it has caused since this object was made. */
export class Timeline {
  readonly #app: AlertsApp;
  readonly #begun: Instant;
  readonly #earlierNotices: number;

  constructor(app: AlertsApp) {
    this.#app = app;
    this.#begun = app.clock.now();
    this.#earlierNotices = app.incidentNotices.length;
  }

  async play(...phases: readonly Phase[]): Promise<void> {
    for (const [seconds, vote, instance = {}] of phases) {
      await this.#app.vote(vote);
      await this.#app.instance(instance);
      for (let passed = 0; passed < seconds; passed += STEP_SECONDS) await this.#app.pass(STEP_SECONDS);
    }
  }

  /** Everything is healthy, until all alerts are resolved. */
  async heal(): Promise<void> {
    await this.play([STEP_SECONDS, {}]);
    for (const seconds of [60, 60, 5]) await this.#app.pass(seconds);
  }

  /** Those to the provider, each with the second in which it was sent. */
  get messages(): { second: number; event: string; subject: string }[] {
    return this.#app.incidentNotices
      .slice(this.#earlierNotices)
      .filter(({ isForCustomerOnly }) => !isForCustomerOnly)
      .map(({ occurredAt, event, subject }) => ({ second: (occurredAt - this.#begun) / SECOND_MS, event, subject }));
  }

  /** Oldest first. */
  async incidents(): Promise<Incident[]> {
    const { body } = await this.#app.admin.get('/v1/incidents').expect(200);
    return (body.items as Incident[]).filter(({ openedAt }) => Date.parse(openedAt) > this.#begun).toReversed();
  }
}
