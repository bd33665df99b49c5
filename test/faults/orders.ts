import type { Moment, Way } from './cell.ts';

/** A moment of a step, as the service's journal names it. */
export interface Point {
  readonly way: Way;
  readonly step: string;
  readonly subject: string;
  readonly moment: Moment;
}

/** What the harness asks of the service under test; each order is acknowledged by its number. */
export type Order =
  /** Forgets every order before this one. */
  | { readonly kind: 'forget' }
  /** Holds the steps of every job until the next order. */
  | { readonly kind: 'hold' }
  /** At each of these points, once: report, and then die by kill -9 or wait. */
  | { readonly kind: 'stop-at'; readonly points: readonly Point[]; readonly then: 'die' | 'wait' }
  /** Continues from where it stopped. */
  | { readonly kind: 'go-on' }
  /** Makes the last step of a job fail after its effect, so that everything is undone. */
  | { readonly kind: 'fail-last' }
  /** Runs the work of this step twice in a row, each time. */
  | { readonly kind: 'run-twice'; readonly step: string; readonly way: Way }
  /** Delivers a job twice more while it runs: by the queue, and by two runners at once. */
  | { readonly kind: 'deliver-twice'; readonly jobId: string };

/** With this variable set, a new process begins as after the order `hold`. */
export const AWAIT_ORDER = 'AWAIT_ORDER';

export type Numbered = Order & { readonly number: number };

export type Report =
  | { readonly kind: 'obeyed'; readonly number: number }
  /** It has reached a stop point. */
  | { readonly kind: 'reached'; readonly point: Point };
