import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import type { HostRef } from '../../../src/inventory/hosts/reach-hosts.ts';
import type { HostConnections } from '../../../src/platform/ssh/host-connections.ts';
import { ConnectionPool } from '../../../src/votes/read/connection-pool.ts';
import { KeptConnections } from '../../../src/votes/read/kept-connections.ts';
import { startApp, TestClock } from '../app.ts';

const kept = (everyMs = MINUTE_MS) => {
  const clock = new TestClock();
  const opened: string[] = [];
  const closed: string[] = [];
  const open = ({ id }: HostRef): HostConnections<string> => {
    opened.push(id);
    const closeAll = (): Promise<void> => {
      closed.push(id);
      return Promise.resolve();
    };
    return { closeAll } as unknown as HostConnections<string>;
  };
  return { clock, opened, closed, connections: new ConnectionPool(open, clock, everyMs) };
};
const host = (id: string): HostRef => ({ id }) as HostRef;

describe('pooled connections', () => {
  it('stay open between regular checks', async () => {
    const { clock, opened, closed, connections } = kept();
    for (let look = 0; look < 10; look += 1) {
      connections.to(host('a'));
      clock.advance(MINUTE_MS);
      await connections.closeIdle();
    }
    expect([opened, closed]).toEqual([['a'], []]);
  });

  it('are closed after a missed check and reopened by the next', async () => {
    const { clock, opened, closed, connections } = kept();
    connections.to(host('a'));
    clock.advance(MINUTE_MS);
    connections.to(host('b'));
    clock.advance(MINUTE_MS / 2);
    await connections.closeIdle();
    expect(closed).toEqual(['a']);
    connections.to(host('a'));
    expect(opened).toEqual(['a', 'b', 'a']);
  });

  it('do not stay open if checks are an hour apart', async () => {
    const { clock, closed, connections } = kept(60 * MINUTE_MS);
    connections.to(host('a'));
    clock.advance(MINUTE_MS);
    await connections.closeIdle();
    expect(closed).toEqual(['a']);
  });

  it.each([
    [8_000, 1],
    [2_000, 60],
  ])('are closed after use only if %i are open, with checks every %i min', async (most, minutes) => {
    const { opened, closed, connections } = kept(minutes * MINUTE_MS);
    const last = String(most);
    const hosts = Array.from({ length: most + 1 }, (_, index) => host(String(index)));
    for (const one of hosts.slice(0, -1)) {
      connections.to(one);
      await connections.release(one);
    }
    expect(closed).toEqual([]);
    connections.to(host(last));
    expect(closed).toEqual([]);
    await connections.release(host(last));
    await connections.release(host('0'));
    expect(closed).toEqual([last]);
    connections.to(host(last));
    expect(opened.filter((id) => id === last)).toHaveLength(2);
  });

  it('are all closed at the end', async () => {
    const { closed, connections } = kept();
    connections.to(host('a'));
    connections.to(host('b'));
    await connections.closeAll();
    expect(closed).toEqual(['a', 'b']);
  });
});

it('each of the six loops that keep connections has its own, and the shutdown closes them', async () => {
  const closeAll = vi.spyOn(KeptConnections.prototype, 'closeAll');
  onTestFinished(() => closeAll.mockRestore());
  await (await startApp()).close();
  expect(new Set(closeAll.mock.contexts).size).toBe(6);
});
