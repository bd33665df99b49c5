import type { HostAddress } from '../../../src/kernel/names.ts';
import { SshFailure } from '../../../src/platform/ssh/ssh-failure.ts';
import type { FakeHosts, Interference } from '../fake-hosts.ts';

/** Lets the call fail as SSH does. */
export const failing =
  (code: SshFailure['code']): Interference =>
  ({ address }) => {
    throw new SshFailure(code, address as HostAddress);
  };

/** Holds every run of a script until the returned function is called. */
export const holdUp = (hosts: FakeHosts, script: string): (() => void) => {
  const { promise, resolve } = Promise.withResolvers<void>();
  hosts.before(script, () => promise);
  return resolve;
};

/** Makes the next run of a script on this host hang, and resolves once it has started. */
export const hangIn = (hosts: FakeHosts, script: string, address: string): Promise<void> => {
  const begun = Promise.withResolvers<void>();
  let runs = 0;
  const hang: Interference = () => {
    runs += 1;
    if (runs > 1) return undefined;
    begun.resolve();
    return new Promise<never>(() => undefined);
  };
  hosts.before(script, hang, address);
  return begun.promise;
};
