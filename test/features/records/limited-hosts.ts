import { PacedSsh } from '../../../src/platform/ssh/paced-ssh.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import type { SshConnection } from '../../../src/platform/ssh/ssh.ts';
import { FakeSsh } from '../fake-ssh.ts';

/** As `ufw limit` does. */
const ADMITTED = 5;

/**
 * Puts each host behind a firewall that refuses further connections until the service has waited. From then on, the service uses its
 * logins again.
 */
export const limitConnections = (ssh: FakeSsh): AsyncDisposable & { readonly waits: readonly number[] } => {
  const { answer } = ssh;
  const dialled: string[] = [];
  const waits: number[] = [];
  const limited = new FakeSsh();
  limited.answer = async (target, options) => {
    dialled.push(target.address);
    if (dialled.filter((address) => address === target.address).length > ADMITTED)
      throw new SshFailure('ssh_connection_refused', target.address);
    // The service runs `true` to see whether a spare login still works.
    const run = (() => Promise.resolve({ exitCode: 0 })) as unknown as SshConnection['run'];
    return Object.assign(await answer(target, options), { run });
  };
  const paced = new PacedSsh(limited, (ms) => {
    waits.push(ms);
    dialled.length = 0;
    return Promise.resolve();
  });
  ssh.answer = (target, options) => paced.connect(target, options);
  return {
    waits,
    [Symbol.asyncDispose]: () => {
      ssh.answer = answer;
      return paced[Symbol.asyncDispose]();
    },
  };
};
