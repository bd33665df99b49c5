/** Why a device has no connection. `unreachable` is its "Can't connect", and `duplicate` a qnetd that still lists the node. */
export type Failure = 'timeout' | 'unreachable' | 'no echo' | 'reset' | 'duplicate';

/** The journal of one boot. */
export class Boot {
  readonly id: string;
  readonly start: number;
  /** In the words of `look-journal.sh`. */
  readonly entries: { readonly at: number; readonly words: string }[] = [];
  readonly failures: { readonly at: number; readonly failure: Failure }[] = [];
  /** In the words of corosync. */
  readonly membershipLog: string[] = [];
  /** The time of its last line. */
  end: number | null = null;
  wasShutDown = false;
  readonly now: () => number;

  constructor(id: string, start: number, now = (): number => Date.now()) {
    this.id = id;
    this.start = start;
    this.now = now;
  }

  log(words: string): void {
    this.entries.push({ at: this.now(), words });
  }

  logFailure(failure: Failure): void {
    this.failures.push({ at: this.now(), failure });
  }

  /** @param silentMs how long nothing has been logged, apart from corosync and its device */
  close(silentMs: number): void {
    const lastLines = [this.entries.at(-1)?.at ?? 0, this.failures.at(-1)?.at ?? 0, this.start + 1_000];
    this.end = Math.max(this.now() - silentMs, ...lastLines);
  }
}
