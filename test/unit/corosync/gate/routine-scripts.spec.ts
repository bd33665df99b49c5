import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ROUTINE_SCRIPTS } from '../../../../src/corosync/routine-scripts.ts';
import { ROUTINE_DIGESTS, SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { gateRequest, isRoutineCall } from '../../../../src/platform/ssh/gate-request.ts';
import { programOf } from '../../../../src/platform/ssh/script.ts';
import { Sandbox } from '../scripts/sandbox/sandbox.ts';

const ROUTINE = Object.values(SCRIPTS).filter(({ routine }) => routine);
const PATH = /^\/etc\/corosync\/qdevice\/net\/nssdb(?:\.umpire-[0-9a-f-]{36})?$/;
const WORD = /^(?:-|(?!-)[\w:.,-]+|-[0-9a-f-]{35}|Cluster Cert|QNet CA(?: \d+)?)$/;

const samplesOf = (pattern: string): Promise<string[]> =>
  fc.sample(fc.stringMatching(new RegExp(`^(?:${pattern})$`)), { seed: 41, numRuns: 20 });

describe('the routine scripts', () => {
  it('all exist, and fit into a request', () => {
    expect(ROUTINE_DIGESTS.map(({ name }) => name).toSorted()).toEqual(Object.keys(ROUTINE_SCRIPTS).toSorted());
    for (const script of ROUTINE) expect(Buffer.byteLength(programOf(script))).toBeLessThan(100_000);
  });

  it('take no data but certificates, and evaluate no text', () => {
    for (const { name, text } of ROUTINE) {
      expect(text.replaceAll(/PAYLOAD_(?:CA|CERTIFICATE)\b/g, ''), name).not.toMatch(/PAYLOAD_/);
      expect(text.replaceAll(/^\s*#.*/gm, ''), name).not.toMatch(/\beval\b/);
    }
  });

  it.each(ROUTINE)('take only plain words and the paths of the device’s database: $name', async (script) => {
    const pattern = script.routine!.arguments;
    const samples = await samplesOf(pattern);
    for (const word of samples.flatMap((line) => line.split(';')))
      expect(word).toMatch(word.includes('/') ? PATH : WORD);
    // The service and the gate must agree.
    const lines = [
      ...samples,
      ...samples.flatMap((line) => [`${line};/`, line.slice(1), line.replace('umpire-', '$&/')]),
    ];
    const env = { PATH: process.env['PATH'], LC_ALL: 'C' };
    const { stdout } = spawnSync('grep', ['-Ex', '--', pattern], { input: lines.join('\n'), encoding: 'utf8', env });
    expect(stdout.trimEnd().split('\n')).toEqual(lines.filter((line) => isRoutineCall(script, line.split(';'))));
  });

  it('never put an argument with a line break into the header, where a shell would run it', async () => {
    for (const script of ROUTINE) {
      const args = `${(await samplesOf(script.routine!.arguments))[0]}\nreboot`.split(';');
      expect(gateRequest(script, { args, timeoutMs: 1 })).not.toContain('\nreboot');
    }
  });

  it.each([
    ['host: arbiter\nport: 5410', 'arbiter', 22, true],
    ['host: arbiter\nport: 5410', 'standby', 5410, true],
    ['\thost:fd00::2', 'fd00::2', 22, true],
    ['host: arbiter', 'standby', 5403, true],
    ['host: arbiter\nport: 5410', 'printer', 5403, false],
    ['ring0_addr: printer\nmcastport: 22', 'printer', 22, false],
  ])('connect only to the host or port of the qnetd: with %j to %s:%d', async (conf, address, port, isAllowed) => {
    using host = new Sandbox();
    host.write('/etc/corosync/corosync.conf', `${conf}\n`);
    host.on('timeout', '*', 'exit 0');
    const { exitCode } = await host.run({ ...SCRIPTS.tryPort, text: `UMPIRE_GATE=routine\n${SCRIPTS.tryPort.text}` }, [
      address,
      port,
    ]);
    expect(exitCode).toBe(isAllowed ? 0 : 70);
  });
});
