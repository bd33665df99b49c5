import dns from 'node:dns';
import { syncBuiltinESMExports } from 'node:module';
import { onTestFinished, vi } from 'vitest';

/** Until the test ends, names under `.invalid` fail as they do at a resolver, without one being asked. */
export const refuseInvalidNames = (): void => {
  const notFound = (name: string) => Object.assign(new Error(`getaddrinfo ENOTFOUND ${name}`), { code: 'ENOTFOUND' });
  const real = { lookup: dns.lookup, promised: dns.promises.lookup };
  const spies = [
    vi.spyOn(dns, 'lookup').mockImplementation((name: string, ...rest: unknown[]) => {
      if (name.endsWith('.invalid')) setImmediate(rest.at(-1) as (error: Error) => void, notFound(name));
      else Reflect.apply(real.lookup, dns, [name, ...rest]);
    }),
    vi
      .spyOn(dns.promises, 'lookup')
      .mockImplementation((name: string, options: dns.LookupOneOptions = {}) =>
        name.endsWith('.invalid') ? Promise.reject(notFound(name)) : real.promised(name, options),
      ),
  ];
  syncBuiltinESMExports();
  onTestFinished(() => {
    for (const spy of spies) spy.mockRestore();
    syncBuiltinESMExports();
  });
};
