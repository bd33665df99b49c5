import { describe, expect, it } from 'vitest';
import { SCRIPTS, UMPIRE_DEVICE } from '../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../src/platform/crypto/digest.ts';
import { AFTER, BEFORE, MASTER, PVE_LOCK } from './refusals/config.ts';
import { KILLED, SPARED } from './refusals/device.ts';
import { base64, change, command, DEVICE } from './refusals/table.ts';
import { runCorosync } from './sandbox/corosync.ts';
import { Sandbox } from './sandbox/sandbox.ts';

const signalScript = (signal: string): string => `kill -s ${signal} "$PPID"`;

describe('a script that is told to end', () => {
  it.each(['TERM', 'HUP', 'INT'])('never leaves the device frozen: %s', async (signal) => {
    const commandsWith = async (away: number): Promise<string[]> => {
      using host = new Sandbox();
      runCorosync(host, { away });
      host.start(DEVICE);
      host.on('systemctl', 'kill -s STOP *', signalScript(signal));
      await command(UMPIRE_DEVICE, ['hold', 1, 2])(host);
      return host.commands();
    };
    expect(await commandsWith(1)).toEqual(SPARED);
    expect(await commandsWith(0)).toEqual([...KILLED, `systemctl stop ${DEVICE}`]);
  });

  it('finishes its write on Proxmox VE, and releases the lock', async () => {
    using host = new Sandbox();
    runCorosync(host);
    host.write(MASTER, BEFORE);
    host.on('sync', '*', signalScript('TERM'));
    await change(SCRIPTS.swapConfig, [MASTER, sha256(BEFORE), sha256(AFTER), 2, 2], { PAYLOAD_CONFIG: base64(AFTER) })(
      host,
    );
    expect([host.read(MASTER), host.exists(PVE_LOCK)]).toEqual([AFTER, false]);
  });
});
