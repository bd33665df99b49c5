import { within, type Limits } from './deadline.ts';
import { DIRECT } from './route.ts';
import { SshFailure, type SshFailureCode } from './ssh-failure.ts';
import type { SshTarget } from './ssh.ts';

/** By default, sshd begins to drop connections while ten have not logged in yet (`MaxStartups`). The rest is for other processes. */
const AT_ONCE = 4;

/** Those who wait would meet the same failure, one after another. */
const NO_ANSWER: readonly SshFailureCode[] = ['ssh_connect_timeout', 'ssh_unreachable', 'jump_host_failed'];

/** Only a line that never moves takes this long. */
const MAX_WAIT_MS = 120_000;

interface Line {
  underWay: number;
  readonly waiting: Set<PromiseWithResolvers<void>>;
}

/** Lets only a few logins to one host run at once. The others wait for their turn, and their deadline begins with it. */
export class LoginLines {
  private readonly lines = new Map<string, Line>();

  /** @throws SshFailure */
  async inTurn<T>(
    { address, port, route = DIRECT }: Pick<SshTarget, 'address' | 'port' | 'route'>,
    signal: Limits['signal'],
    logIn: () => Promise<T>,
  ): Promise<T> {
    const key = `${route.id} ${address} ${port}`;
    const line = this.lines.get(key) ?? { underWay: 0, waiting: new Set() };
    this.lines.set(key, line);
    const turn = Promise.withResolvers<void>();
    line.waiting.add(turn);
    advance(line);
    try {
      const endings = {
        timedOut: () => new SshFailure('ssh_connect_timeout', address),
        aborted: () => new SshFailure('ssh_aborted', address),
      };
      await within({ timeoutMs: MAX_WAIT_MS, signal }, endings, () => turn.promise);
      return await logIn();
    } catch (thrown) {
      if (thrown instanceof SshFailure && NO_ANSWER.includes(thrown.code))
        for (const other of line.waiting) other.reject(thrown);
      throw thrown;
    } finally {
      if (!line.waiting.delete(turn)) line.underWay -= 1;
      advance(line);
      if (line.underWay === 0) this.lines.delete(key);
    }
  }
}

const advance = (line: Line): void => {
  for (const turn of line.waiting) {
    if (line.underWay === AT_ONCE) return;
    line.waiting.delete(turn);
    line.underWay += 1;
    turn.resolve();
  }
};
