import { afterEach, describe, expect, it, vi } from 'vitest';
import { OutgoingGuard, type GuardSettings, type Purpose } from '../../../../src/platform/outgoing/outgoing-guard.ts';
import { FakeNetwork } from '../../../features/fake-network.ts';

/* The guard opens no connection, and its network is a fake: nothing is sent to any of these addresses. */

const STRANGER = '93.184.216.34';

const setUp = (settings: Partial<GuardSettings> = {}) => {
  const network = new FakeNetwork();
  network.own.push('10.0.0.5/24', '81.2.69.5/28', '2a02:100::5/64');
  network.names.set('umpire.example', ['81.2.70.1']).set('calls.example', ['81.2.70.2']);
  network.names.set('arbiter.example', ['81.2.70.3', '2a02:200::3']);
  const address = { host: 'calls.example', port: 443 };
  const guard = new OutgoingGuard(
    {
      webhookAllow: [],
      customerRanges: { allow: [], deny: [] },
      publicUrl: 'https://umpire.example',
      tunnels: { address, key: 'first', server: { runs: 'here', port: 443 } },
      ...settings,
    },
    network,
  );
  guard.protect(() => Promise.resolve(['arbiter.example', '10.0.1.9']));
  const kindOf = async (host: string, purpose: Purpose = 'customer') => (await guard.check(host, purpose)).kind;
  return { network, guard, kindOf };
};

const OWN = [
  ['loopback', '127.8.8.8'],
  ['loopback of IPv6', '::1'],
  ['loopback, mapped', '::ffff:127.0.0.1'],
  ['no address', '0.0.0.0'],
  ['no address of IPv6', '::'],
  ['link-local', '169.254.0.7'],
  ['link-local of IPv6', 'fe80::1'],
  ['link-local with a zone', 'fe80::1%eth0'],
  ['the server', '10.0.0.5'],
  ['the server, public', '81.2.69.5'],
  ['the server, mapped', '::ffff:5102:4505'],
  ['the server, in another notation', '2A02:0100:0::5'],
  ['the dashboard behind NAT', '81.2.70.1'],
  ['the tunnel server behind NAT', '81.2.70.2'],
  ['an arbiter', '10.0.1.9'],
  ['an arbiter with a name', '2a02:200::3'],
];
const PRIVATE = ['10.9.9.9', '192.168.1.1', '100.64.0.1', 'fd00::1', '81.2.69.6', '2a02:100::6'];

afterEach(() => void vi.useRealTimers());

describe('the guard of outgoing connections', () => {
  it.each(OWN)('refuses %s to customers and nodes, also within an allowed range', async (_, address) => {
    const { kindOf } = setUp({ customerRanges: { allow: ['0.0.0.0/0', '::/0'], deny: [] } });
    expect([await kindOf(address), await kindOf(address, 'node')]).toEqual(['refused', 'refused']);
  });

  it.each(PRIVATE)('refuses %s to a customer, but not to a node in a private network', async (address) => {
    const { kindOf } = setUp({ webhookAllow: ['0.0.0.0/0', '::/0'] });
    expect([await kindOf(address), await kindOf(address, 'node')]).toEqual(['refused', 'allowed']);
  });

  it.each(['::ffff:10.9.9.9', '64:ff9b::a09:909', '2002:a09:909::'])(
    'refuses %s, which embeds another',
    async (one) => {
      expect(await setUp().kindOf(one)).toBe('refused');
    },
  );

  it('follows the provider’s ranges, and allows one of its own hosts only by its exact address', async () => {
    const { kindOf } = setUp({ customerRanges: { allow: ['10.9.0.0/16', '81.2.70.1/32'], deny: ['93.184.0.0/16'] } });
    const kinds = await Promise.all(['10.9.9.9', '81.2.70.1', '10.8.9.9', STRANGER].map((one) => kindOf(one)));
    expect(kinds).toEqual(['allowed', 'allowed', 'refused', 'refused']);
  });

  it('lets the provider’s webhooks reach its own public addresses, without a look-up of its hosts', async () => {
    const { kindOf, network } = setUp();
    expect([await kindOf('81.2.70.1', 'provider-webhook'), network.lookups]).toEqual(['allowed', []]);
  });

  it('checks every address of a name, each time', async () => {
    const { guard, network } = setUp();
    const check = () => guard.check('node.example', 'customer');
    expect(await check()).toEqual({ kind: 'unresolved' });
    network.names.set('node.example', [STRANGER]);
    expect(await check()).toEqual({ kind: 'allowed', addresses: [{ address: STRANGER, family: 4 }] });
    network.names.set('node.example', [STRANGER, '10.9.9.9']);
    expect(await check()).toEqual({ kind: 'refused' });
  });

  it('follows the name of an arbiter, and remembers its address while the name does not resolve', async () => {
    vi.useFakeTimers({ toFake: ['performance'] });
    const { kindOf, network } = setUp();
    expect(await kindOf(STRANGER)).toBe('allowed');
    network.names.set('arbiter.example', [STRANGER]);
    vi.advanceTimersByTime(60_000);
    expect(await kindOf(STRANGER)).toBe('refused');
    network.names.delete('arbiter.example');
    vi.advanceTimersByTime(60_000);
    expect(await kindOf(STRANGER)).toBe('refused');
  });
});
