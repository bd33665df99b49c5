import { openStored } from '../fleet-load/seed.ts';

/** What the running service has stored. It is read from the file, so that asking costs the service nothing. */
export class StoredRecord {
  private readonly file: ReturnType<typeof openStored>;

  constructor(dataDirectory: string) {
    this.file = openStored(dataDirectory, { readonly: true });
  }

  firstCustomerId(): string {
    return this.file.prepare('SELECT min(customer_id) FROM clusters').pluck().get() as string;
  }

  healthyClusters(): number {
    return this.count("vote_states WHERE state = 'ok'");
  }

  clustersWithoutVote(): number {
    return this.count("vote_states WHERE state = 'at-risk' AND presence = 'absent'");
  }

  unknownClusters(): number {
    return this.count("vote_states WHERE state = 'unknown'");
  }

  /** Whether no further message is to be expected. */
  isQuiet(): boolean {
    const unfinished = [
      "alerts WHERE state = 'open'",
      "incidents WHERE state = 'open'",
      "deliveries WHERE state = 'pending'",
    ];
    return unfinished.every((rows) => this.count(rows) === 0);
  }

  /** How many alerts of each rule were opened from that time on. */
  alertsSince(at: number): Record<string, number> {
    const sql = 'SELECT rule, count(*) FROM alerts WHERE opened_at >= ? GROUP BY rule';
    return Object.fromEntries(this.file.prepare<[number], [string, number]>(sql).raw().all(at));
  }

  incidents(): number {
    return this.count('incidents');
  }

  [Symbol.dispose](): void {
    this.file.close();
  }

  private count(rows: string): number {
    return this.file.prepare(`SELECT count(*) FROM ${rows}`).pluck().get() as number;
  }
}
