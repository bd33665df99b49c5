/** A host that could not be reached this many times in a row is skipped every other time. */
const MAX_FAILURES = 2;

/**
 * Decides which hosts to skip in a regular check. A host that drops packets costs ten seconds each time, so it is checked half as often.
 * It must not be checked less often than that: otherwise the result "unreachable" would expire between two checks (`FreshnessLimits`).
 */
export class UnreachableHosts {
  private readonly failed = new Map<string, { failures: number; skipNext: boolean }>();

  /** @returns false if this check is to be skipped; the next one then is not */
  isDue(hostId: string): boolean {
    const host = this.failed.get(hostId);
    if (!host?.skipNext) return true;
    host.skipNext = false;
    return false;
  }

  /** Records the outcome of a check. */
  record(hostId: string, wasReached: boolean): void {
    const failures = (this.failed.get(hostId)?.failures ?? 0) + 1;
    if (wasReached) this.failed.delete(hostId);
    else this.failed.set(hostId, { failures, skipNext: failures >= MAX_FAILURES });
  }
}
