import { Inject, Injectable } from '@nestjs/common';
import { error, type Finding } from '../kernel/finding.ts';
import { withinMs } from '../platform/clock/within.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { Database } from '../platform/database/database.ts';
import { isDatabaseFull } from '../platform/database/database-space.ts';
import { troubleOf } from '../platform/database/trouble.ts';
import { WorkQueue } from '../platform/queue/queue.ts';

/** Checks one thing that the service depends on; rejects if it is unavailable. */
interface Probe {
  readonly name: string;
  check(): Promise<void>;
}

/** For all probes together. */
const TIMEOUT_MS = 3_000;

/** Whether the service is ready to work. */
@Injectable()
export class Readiness {
  private readonly probes: readonly Probe[];

  constructor(
    private readonly database: Database,
    queue: WorkQueue,
    @Inject(CONFIG) private readonly config: Config,
  ) {
    this.probes = [
      { name: 'database', check: () => database.ping() },
      { name: 'queue', check: () => answers(queue) },
    ];
  }

  get names(): readonly string[] {
    return this.probes.map((probe) => probe.name);
  }

  /** @returns a finding for everything that is unavailable */
  async failures(): Promise<readonly Finding[]> {
    const findings = await Promise.all([
      ...this.probes.map((probe) => failureOf(probe, this.database)),
      this.lackOfSpace(),
    ]);
    return findings.filter((finding) => finding !== null);
  }

  /** A database still answers on a full disk, but cannot store anything. */
  private async lackOfSpace(): Promise<Finding | null> {
    const isDiskFull = await isDatabaseFull(this.database, this.config);
    return isDiskFull ? error('unusable', 'database', { isDiskFull }) : null;
  }
}

const answers = async (queue: WorkQueue): Promise<void> => {
  const pinged = await queue.ping();
  if (!pinged.ok) throw new Error(pinged.findings[0]?.code);
};

const failureOf = async (probe: Probe, database: Database): Promise<Finding | null> => {
  try {
    await withinMs(TIMEOUT_MS, probe.check());
    return null;
  } catch (thrown) {
    const trouble = probe.name === 'database' && database.isLocked ? 'locked' : troubleOf(thrown);
    return error('unusable', probe.name, trouble ? { trouble } : {});
  }
};
