import { setTimeout as sleep } from 'node:timers/promises';
import { SshFailure } from './ssh-failure.ts';
import { keyOf, type SshPlace } from './route.ts';

/** How long a job waits for a route. A node notices the silent loss of its tunnel after 30 s, and calls again within 10 s. */
export const PATIENCE_MS = 45_000;

/** How a broken line shows. A refusal by the host, or another key, would not go away by waiting. */
const BROKEN_LINE = ['ssh_connect_timeout', 'ssh_connection_lost', 'tunnel_absent', 'tunnel_server_unreachable'];
const JUMP_HOST_AWAY = [...BROKEN_LINE, 'ssh_connection_refused', 'ssh_unreachable'];

const isOutage = ({ code, finding }: SshFailure): boolean =>
  code === 'jump_host_failed' ? JUMP_HOST_AWAY.includes(String(finding.params['reason'])) : BROKEN_LINE.includes(code);

interface Waiting {
  /** Whether to try again while the outage is younger than `PATIENCE_MS`. */
  readonly isPatient: boolean;
  readonly signal?: AbortSignal | undefined;
}

/** Lets a job outlast a short break of a tunnel, or of the line to a jump host. */
export class RouteOutages {
  /** When logins to a host began to fail. Readings count too, so a host that has been away for long delays no job. */
  private readonly since = new Map<string, number>();

  /**
   * @param attempt a whole login over the same route, which checks the pinned key each time
   * @throws what the last attempt has thrown
   */
  async logIn<T>(place: SshPlace, { isPatient, signal }: Waiting, attempt: () => Promise<T>): Promise<T> {
    const { address, route } = place;
    if (route?.retryMs === undefined) return attempt();
    const host = keyOf(place);
    for (;;) {
      try {
        const login = await attempt();
        this.since.delete(host);
        return login;
      } catch (thrown) {
        if (!(thrown instanceof SshFailure) || !isOutage(thrown)) throw thrown;
        const since = this.since.getOrInsert(host, performance.now());
        if (!isPatient || performance.now() - since >= PATIENCE_MS) throw thrown;
      }
      await sleep(route.retryMs, undefined, { signal }).catch(() => {
        throw new SshFailure('ssh_aborted', address);
      });
    }
  }
}
