import { setTimeout as pause } from 'node:timers/promises';
import type { LoopName, ScheduleName, TimerName } from '../../src/platform/clock/loop-registry.ts';
import type { Repeat, RepeatedWork } from '../../src/platform/clock/loops.ts';
import type { Config } from '../../src/platform/config/config.ts';
import type { RandomSource } from '../../src/platform/crypto/random.ts';
import type { MailAnswer, MailMessage } from '../../src/platform/mail/mailer.ts';
import type { WorkQueue } from '../../src/platform/queue/queue.ts';
import { BUNDLE } from './bundle.ts';
import { bytesFrom, chanceFor } from './chances.ts';

/* What the simulation gives to `createApp`, besides its SSH. */

/** The loops between a reading and a message. The others would ask the hosts for what the model lacks. */
const RUNNING: ReadonlySet<LoopName> = new Set([
  'look-at-arbiter',
  'look-at-nodes',
  'expire-views',
  'start-overdue-checks',
  'sweep-jobs',
  'evaluate-alerts',
  'update-incidents',
  'report-outages',
  'repeat-incidents',
  'deliver-notices',
  'reports',
] as const);

export class WatchingLoops extends BUNDLE.Loops {
  override async schedule(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    if (RUNNING.has(name)) await super.schedule(name, queue, id);
  }

  override async runEarly(name: ScheduleName, queue: WorkQueue, id: string): Promise<void> {
    if (RUNNING.has(name)) await super.runEarly(name, queue, id);
  }

  protected override create(name: TimerName, work: RepeatedWork): Repeat {
    return super.create(name, RUNNING.has(name) ? work : { ...work, everyMs: null });
  }
}

export class SimulatedMailer extends BUNDLE.Mailer {
  readonly #onMail: (mail: MailMessage) => unknown;

  constructor({ smtp }: Config, onMail: (mail: MailMessage) => unknown) {
    super(smtp);
    this.#onMail = onMail;
  }

  override async send(mail: MailMessage): Promise<MailAnswer> {
    await pause(50);
    await this.#onMail(mail);
    return { kind: 'taken', reply: '250 OK' };
  }
}

/** Ids have a sequence of their own, so that one more row does not move the readings. */
export const randomSourceOf = (seed: number, part: string): RandomSource => {
  const [ids, numbers] = [chanceFor(seed, `ids of ${part}`), chanceFor(seed, `numbers of ${part}`)];
  return {
    bytes: (size) => bytesFrom(ids, size),
    int: (min, max) => min + Math.floor(numbers() * (max - min)),
    uuid: () => {
      const digits = Date.now().toString(16).padStart(12, '0') + bytesFrom(ids, 9).toString('hex');
      return digits.replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-7$3-8$4-');
    },
  };
};
