import { Injectable } from '@nestjs/common';
import { error, type Finding } from '../../kernel/finding.ts';
import { Clock } from '../../kernel/time.ts';
import { sha256 } from '../../platform/crypto/digest.ts';
import type { Script } from '../../platform/ssh/script.ts';
import { Permits } from './permits.ts';
import {
  customersIn,
  lastsFor,
  missingWindows,
  type MaybeRestricted,
  type WindowsByCustomer,
} from './rules/missing-permits.ts';
import { outdatedParts } from './rules/restriction.ts';

/** Enough for any work that a routine script does, and for a few scripts outside a job. */
export const BRIEF_WORK_MINUTES = 5;

/** Tells from the records what a gate would refuse, so that work can wait without filling the log of a node. */
@Injectable()
export class CheckPermits {
  constructor(
    private readonly permits: Permits,
    private readonly clock: Clock,
  ) {}

  /** For work that is not routine. @returns nothing if the restricted ones have a window that lasts that long */
  async windows(clusters: readonly MaybeRestricted[], minutes = BRIEF_WORK_MINUTES): Promise<Finding[]> {
    const customerIds = clusters.flatMap(({ restriction, customerId }) => (restriction ? customerId : []));
    return missingWindows(clusters, await this.windowsOf(customerIds), minutes, this.clock.now());
  }

  /** For routine work, which a window also allows. @param scripts by default all routine ones */
  async signature(clusters: readonly MaybeRestricted[], scripts?: readonly Script[]): Promise<Finding | null> {
    if (!clusters.some(({ restriction }) => restriction) || (await this.isSigned(scripts))) return null;
    const [missing] = await this.windows(clusters);
    return missing ? error('signature_needed', missing.subject, { cause: 'unsigned' }) : null;
  }

  /** The restricted ones whose gate or signers a `restrict` job would replace. */
  async outdated<Cluster extends MaybeRestricted>(clusters: readonly Cluster[]): Promise<Cluster[]> {
    const wanted = await this.permits.wanted();
    return clusters.filter(({ restriction }) => restriction && outdatedParts(restriction, wanted).length > 0);
  }

  /** Whether what a finding of this class asks for has still not been signed. */
  async isStillMissing(finding: Finding): Promise<boolean> {
    if (finding.code === 'signature_needed') return !(await this.isSigned());
    const windows = await this.windowsOf(customersIn(finding));
    const minutes = Number(finding.params['minutes']);
    return [...windows.values()].some((window) => !lastsFor(window, minutes, this.clock.now()));
  }

  /** Changes whenever somebody signs a permit. Until then, a gate that has refused would do so again. */
  async version(): Promise<string> {
    const { routine, windows } = await this.permits.stored();
    return sha256([routine, ...windows].map((permit) => permit?.signature).join()).slice(0, 16);
  }

  private async isSigned(scripts?: readonly Script[]): Promise<boolean> {
    const routine = await this.permits.routine();
    if (!routine) return false;
    return scripts?.every(({ name }) => !routine.unsigned.includes(name)) ?? routine.isComplete;
  }

  private async windowsOf(customerIds: readonly string[]): Promise<WindowsByCustomer> {
    const entries = [...new Set(customerIds)].map(async (id) => [id, await this.permits.windowFor(id)] as const);
    return new Map(await Promise.all(entries));
  }
}
