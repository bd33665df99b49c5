import { expect, it } from 'vitest';
import { readPortTest } from '../../../../src/corosync/qnetd/port-test.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { ScriptHost } from './change-script.ts';

it.each(['127.0.0.1', '127.0.1.1', '127.1', 'localhost', '::1', '::ffff:127.0.0.1', '0.0.0.0'])(
  'a node recognises %s as itself, and does not connect',
  async (address) => {
    await using host = await ScriptHost.make();
    const { stdout } = await host.runAlone(SCRIPTS.tryPort.text, address, '5410');
    expect(readPortTest(stdout)).toEqual({ result: 'loopback' });
  },
);
