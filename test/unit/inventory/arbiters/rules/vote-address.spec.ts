import { describe, expect, it } from 'vitest';
import { isLoopback } from '../../../../../src/inventory/arbiters/rules/vote-address.ts';

describe('a vote address', () => {
  it.each(['localhost', 'a.localhost', '127.0.1.1', '0.0.0.0', '::', '::1', '0:0:0:0:0:0:0:1', '::ffff:127.0.0.1'])(
    'is loopback if it is %s',
    (address) => expect(isLoopback(address)).toBe(true),
  );

  it.each(['192.0.2.1', '2001:db8::1', '127.example.net', 'localhost.example.net', 'notlocalhost'])(
    'is not loopback if it is %s',
    (address) => expect(isLoopback(address)).toBe(false),
  );
});
