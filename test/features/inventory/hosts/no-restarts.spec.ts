import { describe, expect, it } from 'vitest';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';

describe('what the scripts do to daemons', () => {
  /**
   * Scripts that run on an arbiter. The first and the third count its clients first, the database scripts compare the clients with
   * those that were checked, and the last four touch only the firewall or something that has already stopped.
   */
  const ON_THE_ARBITER = [
    ...['start-qnetd.sh', 'stop-qnetd.sh', 'start-instance.sh', 'stop-instance.sh'],
    ...['replace-qnetd-database.sh', 'restore-qnetd-database.sh'],
    ...['put-firewall.sh', 'admit-nodes.sh', 'drop-firewall.sh', 'delete-instance.sh'],
  ];
  /** Scripts that restart a device when quorum does not need its vote: to test a certificate, or to disconnect a revoked one. */
  const RESTARTS = ['restart-qdevice.sh', 'end-connection.sh'];
  /** Units that our scripts may start and stop there: the device, and our own agent. */
  const UNITS = ['corosync-qdevice.service', 'umpire-agent.service'];
  const onNodes = Object.values(SCRIPTS).filter(({ name }) => ![...ON_THE_ARBITER, ...RESTARTS].includes(name));

  it.each(onNodes.map(({ name, text }) => [name, text]))(
    'no script restarts anything on a node, or touches corosync itself: %s',
    (_, text) => {
      const systemctl = text.split('\n').filter((line) => /^[^#]*\bsystemctl\b/.test(line));
      expect(systemctl.filter((line) => /\b(restart|try-restart|kill|(?<!daemon-)reload)\b/.test(line))).toEqual([]);
      expect(systemctl.filter((line) => /\b(start|stop) corosync(\.service)?(?![\w-])/.test(line))).toEqual([]);
      const units = [...text.matchAll(/^unit=(.*)$/gm)].map(([, unit]) => unit);
      expect(units.filter((unit) => !UNITS.includes(unit?.split('/').at(-1) ?? ''))).toEqual([]);
    },
  );

  it.each(RESTARTS)('%s restarts only the device, and only after counting the votes (invariant 4)', (script) => {
    const { text } = Object.values(SCRIPTS).find(({ name }) => name === script) ?? { text: '' };
    const restarts = [...text.matchAll(/\bsystemctl restart ([^\s;]+)/g)].filter(
      ([, unit]) => unit !== 'corosync-qdevice',
    );
    expect(restarts.length).toBeGreaterThan(0);
    expect(new Set(restarts.map(([, unit]) => unit))).toEqual(new Set(['"$unit"']));
    expect(text).toContain('unit=corosync-qdevice.service');
    expect(text.indexOf('demand_votes "$1"')).toBeGreaterThan(-1);
    expect(text.indexOf('demand_votes "$1"')).toBeLessThan(restarts[0]?.index ?? 0);
  });

  it('this check covers the scripts that touch the device', () => {
    expect(onNodes.filter(({ text }) => text.includes('unit=corosync-qdevice.service')).length).toBeGreaterThan(1);
  });
});
