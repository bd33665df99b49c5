import { describe, expect, it } from 'vitest';
import { load } from '../../../../src/corosync/compose-scripts.ts';
import { SCRIPTS, UMPIRE_DEVICE } from '../../../../src/corosync/scripts.ts';

describe('what the scripts do to daemons', () => {
  /**
   * Scripts that run on an arbiter. The first and the third count its clients first, the database scripts and stop-arbiter.sh compare
   * the clients with those that were checked, the next two run on a standby, and the last six touch only nft rules or something that has already stopped.
   */
  const ON_THE_ARBITER = [
    'start-qnetd.sh',
    'stop-qnetd.sh',
    'start-instance.sh',
    'stop-instance.sh',
    'replace-qnetd-database.sh',
    'restore-qnetd-database.sh',
    'stop-arbiter.sh',
    'try-instance.sh',
    'park-instance.sh',
    'watch-port.sh',
    'put-firewall.sh',
    'admit-nodes.sh',
    'drop-firewall.sh',
    'set-redirect.sh',
    'delete-instance.sh',
  ];
  /** Scripts that end a device when quorum does not need its vote, and how: in a hand-over, or to disconnect a revoked one. */
  const ENDINGS = {
    'restart-qdevice.sh': /^ *kill_qdevice_if demand_votes "\$1" \|\| exit$/m,
    'hold-device.sh': /^\/usr\/local\/sbin\/umpire-device/m,
    'end-connection.sh': /^systemctl restart/m,
  };
  const RESTARTS = Object.keys(ENDINGS);
  const textOf = (script: string): string => Object.values(SCRIPTS).find(({ name }) => name === script)?.text ?? '';
  /** Units that our scripts may start and stop there: the device, our own agent and tunnel, and our own command for a guest. */
  const UNITS = ['corosync-qdevice.service', 'umpire-agent.service', 'umpire-tunnel.service', 'umpire-guest-$2'];
  /** Restarts sbd and Pacemaker, and only if the request asks for it. */
  const FOR_SBD = 'set-sbd-timeout.sh';
  /** Starts a corosync that has exited by itself. */
  const FOR_REJOIN = 'rejoin-node.sh';
  const onNodes = Object.values(SCRIPTS).filter(
    ({ name }) => ![...ON_THE_ARBITER, ...RESTARTS, FOR_SBD, FOR_REJOIN].includes(name),
  );

  /** Two scripts only print this, to install or compare it. It reloads nothing but the units of nft rules. */
  const RESTORE_RULES = load('restore-rules').text;

  it.each(onNodes.map(({ name, text }) => [name, text.replace(RESTORE_RULES, '')]))(
    'no script restarts anything on a node, or touches corosync itself: %s',
    (_, text) => {
      const systemctl = text.split('\n').filter((line) => /^[^#]*\bsystemctl\b/.test(line));
      expect(systemctl.filter((line) => /\b(restart|try-restart|kill|(?<!daemon-)reload)\b/.test(line))).toEqual([]);
      expect(systemctl.filter((line) => /\b(start|stop) corosync(\.service)?(?![\w-])/.test(line))).toEqual([]);
      const units = [...text.matchAll(/^unit=(.*)$/gm)].map(([, unit]) => unit);
      expect(units.filter((unit) => !UNITS.includes(unit?.split('/').at(-1) ?? ''))).toEqual([]);
    },
  );

  it('rejoin-node.sh stops nothing, and starts corosync only if it has exited because of its version', () => {
    const text = textOf(FOR_REJOIN);
    const verbs = [...text.matchAll(/^[^#\n]*\bsystemctl (?:-q )?([\w-]+)/gm)].map(([, verb]) => verb);
    expect(new Set(verbs)).toEqual(new Set(['show', 'is-enabled', 'reset-failed', 'start']));
    expect(text.match(/systemctl start corosync\.service/g)).toHaveLength(1);
    expect(text).toMatch(/if \[ -n "\$\(version_exit\)" \]; then\n.*\n *systemctl start corosync\.service\n *fi/);
  });

  it.each([
    ['restart-qdevice.sh', textOf('restart-qdevice.sh')],
    ['end-connection.sh', textOf('end-connection.sh')],
    ['umpire-device', UMPIRE_DEVICE.text],
  ])('%s ends only the device', (_, text) => {
    const ended = [...text.matchAll(/(?<!')\bsystemctl (?:restart|stop|kill -s \w+) ([^\s;]+)/g)];
    expect(new Set(ended.map(([, unit]) => unit))).toEqual(new Set(['"$unit"']));
    expect(text).toContain('unit=corosync-qdevice.service');
  });

  it.each(Object.entries(ENDINGS))('%s counts the votes first (invariant 4)', (script, ending) => {
    const counted = textOf(script).indexOf('demand_votes "$1"');
    const ended = ending.exec(textOf(script));
    expect(counted).toBeGreaterThan(-1);
    expect(counted).toBeLessThan(ended ? ended.index + ended[0].length : -1);
  });

  it('a new timeout for sbd touches no unit but sbd and Pacemaker', () => {
    const commands = textOf(FOR_SBD)
      .split('\n')
      .filter((line) => /^[^#]*\bsystemctl\b/.test(line))
      .join('\n');
    expect(new Set(commands.match(/[\w-]+\.service/g))).toEqual(new Set(['sbd.service', 'pacemaker.service']));
    expect(commands).not.toContain('corosync');
  });

  it('this check covers the scripts that touch the device', () => {
    expect(onNodes.filter(({ text }) => text.includes('unit=corosync-qdevice.service')).length).toBeGreaterThan(1);
  });
});
