import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { REARM_HA, RESTORE, SCRIPTS, UMPIRE_DEVICE } from '../../../../../src/corosync/scripts.ts';
import { UMPIRE_ALONE } from '../../../../../src/corosync/node-support.ts';
import { runCorosync } from './corosync.ts';
import { Sandbox } from './sandbox.ts';

const DEVICE = 'corosync-qdevice.service';

describe('a sandbox', () => {
  it('runs a script of the service, and records what it does', async () => {
    using host = new Sandbox();
    runCorosync(host);
    host.start(DEVICE);
    const output = await host.run(SCRIPTS.stopQdevice, ['cluster-1', 5, 'ours', 2]);
    expect(output).toEqual({ exitCode: 0, stdout: '', stderr: '' });
    expect(host.commands()).toEqual([`systemctl stop ${DEVICE}`, `systemctl reset-failed ${DEVICE}`]);
    expect([host.isActive(DEVICE), host.read('/run/umpire/cluster-1.fence')]).toEqual([false, '5\n']);
  });

  it('never runs a script as root, or with a program that it does not know', async () => {
    using host = new Sandbox();
    const { stdout } = await host.shell(': >/tmp/own; stat -c %u /tmp/own; command -v mount || echo none');
    expect(stdout).toMatch(/^[1-9]\d*\nnone\n$/);
  });

  it('leaves no script a path of the machine but those of the shell and of devices', () => {
    using host = new Sandbox();
    const text = [...Object.values(SCRIPTS), RESTORE, REARM_HA, UMPIRE_DEVICE, UMPIRE_ALONE].map(
      (script) => script.text,
    );
    host.install('/all', { text: text.join('\n') });
    const moved = readFileSync(host.path('/all'), 'utf8').replaceAll(host.path('/'), 'root/');
    const left = moved.match(/(?<=[\s"'=<>:-])\/(?:boot|etc|home|lib|mnt|opt|proc|root|run|srv|sys|tmp|usr|var)\/\S*/g);
    expect(left).toBeNull();
  });
});
