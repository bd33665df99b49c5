import { describe, expect, it } from 'vitest';
import { arbiterFacts } from '../../../../src/corosync/facts/arbiter-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import type { Script } from '../../../../src/platform/ssh/script.ts';
import { forEachTest } from '../../../runner/set-up.ts';
import { ScriptHost } from './change-script.ts';
import { inSomeAttempt } from '../../in-some-attempt.ts';

const NONCE = '0123456789abcdef';
const HANGS = 'exec sleep 60';

const host = forEachTest(() => ScriptHost.make());

/** Runs a read-only script. @returns its sections and their exit codes */
const look = async ({ text }: Script) => {
  const { exitCode, stdout } = await host.runAlone(
    text.replaceAll('/run/umpire-look', `${host.directory}/look`),
    NONCE,
  );
  const sections = readSections(stdout, NONCE);
  const codes = Object.fromEntries([...sections].map(([name, output]) => [name, output.exitCode]));
  return { exitCode, codes, sections };
};

describe('a reading', () => {
  it('of a node shows which daemon hangs, and the output of the other', async () => {
    // It ends with 0 unless it is killed within these five seconds.
    await host.program('corosync-quorumtool', 'exec sleep 5');
    await host.program('corosync-qdevice-tool', 'echo there');
    await inSomeAttempt(async () => {
      const { codes } = await look(SCRIPTS.lookNode);
      expect(codes).toMatchObject({ quorum: 137, device: 0 });
    });
  });

  const READ_ERROR = 'Unhandled error when reading from server. Disconnecting from server';
  const DUPLICATE = 'Received init reply message with error code 17. Disconnecting from server';
  const TURNED_AWAY = "Can't connect to qnetd host. (-5986): Network address not available (in use?)";
  it.each([
    ['Connecting', ['Connect timeout', READ_ERROR], 0],
    ['Connecting', [READ_ERROR, 'Connect timeout'], 1],
    ['Connect failed', [TURNED_AWAY, 'Connect timeout', TURNED_AWAY], 1],
    ['Connect failed', [TURNED_AWAY], 3],
    ['Connecting', [TURNED_AWAY, 'Connect timeout'], 3],
    ['Connecting', [READ_ERROR, 'Starting corosync-qdevice.service - Corosync Qdevice daemon...'], 2],
    ['Connecting', ['Unhandled error when reading from heuristics worker cmd fd'], 2],
    ['Connecting', [], 2],
    ['Connecting', [READ_ERROR, DUPLICATE], 3],
    ['Connecting', ["Server didn't send echo reply message on time"], 3],
    ['Connected', [READ_ERROR], undefined],
  ])('of a node whose device is "%s" after %j tests a handshake only after a read error', async (state, log, code) => {
    await host.program('corosync-qdevice-tool', `printf 'State:\\t\\t\\t${state}\\n'`);
    await host.program('corosync-cmapctl', 'exit 1');
    await host.program('journalctl', `printf '%s\\n' "${log.join('" "')}"`);
    const { codes } = await look(SCRIPTS.lookNode);
    expect([codes['rejected'], 'handshake' in codes]).toEqual([code, code === 0]);
  });

  it('of a node whose device had a read error tests its certificate against the qnetd that it uses', async () => {
    await host.program('corosync-qdevice-tool', 'echo State: Connecting');
    await host.program('journalctl', `echo '${READ_ERROR}'`);
    await host.program(
      'corosync-cmapctl',
      'case $2 in *.host | *_name) echo "$2 (str) = ${2##*.}" ;; *) exit 1 ;; esac',
    );
    await host.program('tstclnt', 'exit 1');
    await host.program('perl', 'echo "$@"; grep -c tstclnt');
    const { stdout } = (await look(SCRIPTS.lookNode)).sections.get('handshake') ?? {};
    expect(stdout).toMatch(/^- \S*\/qdevice\/net\/nssdb host 5403 cluster_name\n[1-9]/);
  });

  it.each([
    ['does not answer', HANGS],
    ['is connecting', 'echo State: Connecting'],
  ])('of a node whose device %s ignores the old lines of its log', async (_what, tool) => {
    await host.program('corosync-qdevice-tool', tool);
    await host.program('journalctl', `case "$*" in *--since=-20s*) ;; *) echo '${READ_ERROR}' ;; esac`);
    expect((await look(SCRIPTS.lookNode)).codes).toMatchObject({ rejected: 2 });
  });

  it.each([
    [2, false],
    [1, true],
  ])('of a node with %i of 2 members asks how the others have left: %s', async (members, isAsked) => {
    await host.program('corosync-quorumtool', `echo 'Nodes:            ${members}'`);
    await host.program('corosync-cmapctl', "printf 'nodelist.node.%s.nodeid (u32) = %s\\n' 0 1 1 2");
    await host.program('corosync-qdevice-tool', 'echo State: Connected');
    await host.program('journalctl', 'exit 0');
    expect('membershipLog' in (await look(SCRIPTS.lookNode)).codes).toBe(isAsked);
  });

  it('before a change waits for a device that pauses between attempts to connect', async () => {
    for (const tool of ['systemctl', 'corosync-cmapctl', 'corosync-quorumtool']) await host.program(tool, 'exit 1');
    await host.program('corosync-qdevice-tool', 'sleep 4.5; echo there');
    await inSomeAttempt(async () => {
      expect((await look(SCRIPTS.gatherNode)).codes).toMatchObject({ device: 0 });
    });
  });

  it.each([
    ['corosync-cmapctl', 'runningVersion', SCRIPTS.gatherNode],
    ['corosync-qnetd-tool', 'clients', SCRIPTS.gatherArbiter],
  ])('before a change waits for %s on a busy host', async (slow, name, script) => {
    for (const tool of ['systemctl', 'corosync-quorumtool', 'corosync-qdevice-tool'])
      await host.program(tool, 'exit 1');
    await host.program(slow, 'case "$*" in *nodelist.* | *" -l "*) sleep 3.5 ;; esac; echo there');
    await inSomeAttempt(async () => {
      expect((await look(script)).codes).toMatchObject({ [name]: 0 });
    });
  });

  it('before a change gives up on a corosync that hangs (invariant 28)', async () => {
    for (const tool of ['systemctl', 'corosync-qdevice-tool']) await host.program(tool, 'exit 1');
    // Without `exec`, because the watchdog recognises a tool by its name.
    for (const tool of ['corosync-cmapctl', 'corosync-quorumtool'])
      await host.program(tool, 'while sleep 0.2; do :; done');
    expect((await look(SCRIPTS.gatherNode)).codes).toMatchObject({ runningVersion: 137, quorum: 137, signs: 0 });
  });

  it('before a change does not wait as long again for a corosync that has just hung', async () => {
    for (const tool of ['systemctl', 'corosync-qdevice-tool']) await host.program(tool, 'exit 1');
    await host.program('corosync-cmapctl', 'while sleep 0.2; do :; done');
    await host.program('corosync-quorumtool', 'sleep 4; echo there');
    await inSomeAttempt(async () => {
      expect((await look(SCRIPTS.gatherNode)).codes).toMatchObject({ runningVersion: 137, quorum: 137 });
    });
  });

  // Seen on systemd 252: after an undo had removed the link, `show` still reported the unit as enabled, so the next preparation
  // assumed that an administrator had enabled it.
  it('of an arbiter checks on disk whether qnetd is enabled, not in systemd’s cache', async () => {
    const remembered = "printf 'Id=corosync-qnetd.service\\nActiveState=inactive\\nSubState=dead\\n'";
    await host.program('systemctl', `case "$*" in is-enabled*) echo disabled; exit 1 ;; *) ${remembered} ;; esac`);
    await host.program('corosync-qnetd-tool', 'exit 3');
    const { sections } = await look(SCRIPTS.gatherArbiter);
    const { units } = arbiterFacts(sections, instant(0), 'north');
    expect(units.get('corosync-qnetd.service')).toEqual({ active: 'inactive', enabled: 'disabled' });
  });
});
