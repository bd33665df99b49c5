import { loadavg } from 'node:os';
import { setTimeout as wait } from 'node:timers/promises';
import type { SimulatedHosts } from '../fleet-load/hosts.ts';
import type { MeasuredService } from '../fleet-load/measured-service.ts';
import type { StatementCounts, StatementTime } from '../fleet-load/statement-times.ts';

const POLL_MS = 250;

export interface Phase extends StatementCounts {
  readonly seconds: number;
  /** false if it ended at its time limit. */
  readonly isComplete: boolean;
  readonly cpuSeconds: number;
  readonly nodeChecks: number;
  readonly memoryMb: number;
  /** The machine's load average over the last minute. Above the number of cores, `seconds` is too long. */
  readonly load: number;
  readonly slowest?: readonly StatementTime[];
}

export const secondsOf = (ms: number): number => Number((ms / 1000).toFixed(1));

/** Measures what the service spends until a condition holds. */
export class Phases {
  private readonly service: MeasuredService;
  private readonly hosts: SimulatedHosts;
  private readonly profilePrefix: string | null;

  /** @param profilePrefix how the files with the profiles begin; null for none */
  constructor(service: MeasuredService, hosts: SimulatedHosts, profilePrefix: string | null) {
    this.service = service;
    this.hosts = hosts;
    this.profilePrefix = profilePrefix;
  }

  /** @param begunAt the time from which the phase counts */
  async measure(name: string, begunAt: number, limitMs: number, isOver: () => boolean): Promise<Phase> {
    const profileFile = this.profilePrefix && `${this.profilePrefix}-${name}.cpuprofile`;
    const checksBefore = this.hosts.looks.node;
    await this.service.ask({ kind: 'measure', profile: profileFile !== null });
    while (!isOver() && Date.now() < begunAt + limitMs) await wait(POLL_MS);
    const outcome = { seconds: secondsOf(Date.now() - begunAt), isComplete: isOver() };
    const { cpuMs, statementCounts, statements, rssMb } = await this.service.ask({ kind: 'end', profileFile });
    const phase = {
      ...outcome,
      cpuSeconds: secondsOf(cpuMs),
      ...statementCounts,
      nodeChecks: this.hosts.looks.node - checksBefore,
      memoryMb: rssMb,
      load: Number(loadavg()[0]?.toFixed(1)),
    };
    console.log(`  ${name}`, JSON.stringify(phase));
    return profileFile === null ? phase : { ...phase, slowest: statements };
  }

  /** A phase that lasts until a given time. */
  until(name: string, endAt: number): Promise<Phase> {
    return this.measure(name, Date.now(), Infinity, () => Date.now() >= endAt);
  }
}
