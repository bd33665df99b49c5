import type { LabHost } from '../../lab/host.ts';
import type { Operator } from '../life/operator.ts';
import { onAll } from '../life/living-cluster.ts';

export type Action = (operator: Operator) => Promise<unknown>;

/** Something that is wrong, and the repair to which the advice leads. */
export interface Fault {
  readonly cause: Action;
  readonly follow: Action;
}

/** The same as two lines for the shell. */
type Lines = readonly [cause: string, follow: string];

const on =
  (hostsOf: (operator: Operator) => readonly LabHost[]) =>
  ([cause, follow]: Lines): Fault => ({
    cause: (operator) => Promise.all(hostsOf(operator).map((host) => host.run(cause))),
    follow: (operator) => Promise.all(hostsOf(operator).map((host) => host.run(follow))),
  });

export const onNode = on(({ cluster }) => [cluster.first]);
export const onNodes = on(({ cluster }) => cluster.hosts);
export const onArbiter = on(({ world }) => [world.lab.arbiter]);

export const inTurn =
  (...actions: readonly Action[]): Action =>
  async (operator) => {
    for (const action of actions) await action(operator);
  };

export const nodeRuns =
  (line: string): Action =>
  ({ cluster }) =>
    cluster.first.run(line);

export const arbiterRuns =
  (line: string): Action =>
  ({ world }) =>
    world.lab.arbiter.run(line);

export const NODE_NSS = '/etc/corosync/qdevice/net/nssdb';
export const ARBITER_NSS = '/etc/corosync/qnetd/nssdb';
export const RESTART_QNETD = 'systemctl reset-failed; systemctl restart corosync-qnetd';

export const readOnly = (path: string): Lines => [`mount --bind -o ro ${path} ${path}`, `umount -l ${path}`];

export const missing = (path: string): Lines => [`mv ${path} ${path}.away`, `mv ${path}.away ${path}`];

export const stopped = (units: string): Lines => [
  `systemctl stop ${units}`,
  `systemctl reset-failed; systemctl start ${units}`,
];

export const hanging = (unit: string): Lines => [`systemctl kill -s STOP ${unit}`, `systemctl kill -s CONT ${unit}`];

export const strayFile = (path: string, text: string): Lines => [
  `mkdir -p "$(dirname ${path})" && cat >${path} <<'TEXT'\n${text}\nTEXT\nchmod +x ${path}`,
  `rm ${path}`,
];

export const andThen = ([cause, follow]: Lines, line: string): Lines => [`${cause}\n${line}`, `${follow}\n${line}`];

/** A local program that hides the one from the package. */
export const shadowed = (program: string, script = 'echo "Segmentation fault" >&2; exit 139'): Lines =>
  strayFile(`/usr/local/sbin/${program}`, `#!/bin/sh\n${script}`);

export const dropIn = (unit: string, settings: string): Lines =>
  andThen(strayFile(`/etc/systemd/system/${unit}.service.d/zz-local.conf`, settings), 'systemctl daemon-reload');

export const unstartable = (unit: string): Lines => dropIn(unit, '[Service]\nExecStartPre=/bin/false\nRestart=no');

export const unstoppable = (unit: string): Lines => dropIn(unit, '[Unit]\nRefuseManualStop=yes');

export const sshdWith = (settings: string): Lines =>
  andThen(strayFile('/etc/ssh/sshd_config.d/0-local.conf', settings), 'systemctl reset-failed; systemctl restart ssh');

/** A firewall that stops new connections to a port. */
export const blocked = (port: number, verdict = 'reject with tcp reset'): Lines => [
  `nft 'add table inet own; add chain inet own input { type filter hook input priority 0; };
    add rule inet own input tcp dport ${port} tcp flags syn ${verdict}'`,
  'nft delete table inet own',
];

/** A Python program that runs until it is stopped. It has had its effect when it calls `ready()`. */
export const running = (program: string): Lines => [
  `rm -f /run/ready; systemd-run -q --collect --unit stray python3 -c 'import socket, time
def ready(): open("/run/ready", "w")
${program}' && until [ -e /run/ready ]; do sleep 0.1; done`,
  'systemctl stop stray',
];

export const fullRun: Lines = [
  'mount -o remount,size=$(($(df --output=used -k /run | tail -1) + 64))k /run; cat /dev/zero >/run/big || true',
  'rm /run/big && mount -o remount,size=50% /run',
];

export const qnetdWith = (options: string): Lines =>
  dropIn('corosync-qnetd', `[Service]\nExecStart=\nExecStart=/usr/bin/corosync-qnetd -f ${options}`);

export const untrusted = (database: string): Lines => [
  `certutil -M -n 'QNet CA' -t ,, -d sql:${database}`,
  `certutil -M -n 'QNet CA' -t T,, -d sql:${database}`,
];

const onItsCopy = onArbiter(andThen(qnetdWith('-s req -S nss_db_dir=/srv/nssdb'), RESTART_QNETD));
export const untilHealthy: Action = (operator) => operator.expectHealthy();

/** qnetd reads a copy of its database, so it misses every change. */
export const qnetdOnACopy: Fault = {
  cause: inTurn(arbiterRuns(`rm -rf /srv/nssdb; cp -aL ${ARBITER_NSS} /srv/nssdb`), onItsCopy.cause, untilHealthy),
  follow: inTurn(onItsCopy.follow, untilHealthy),
};

export const restartDevices: Action = ({ cluster }) =>
  onAll(cluster.hosts, 'systemctl reset-failed; systemctl restart corosync-qdevice');

export const powerCycled: Action = async ({ cluster }) => {
  await cluster.first.powerOff();
  await cluster.first.powerOn();
  await cluster.formed();
};

export const readOnlyArbiter = onArbiter(readOnly('/etc/corosync/qnetd'));
export const readOnlyNode = onNode(readOnly('/etc/corosync/qdevice'));
export const closedPort = onArbiter(blocked(5403));
export const stuckDevice = onNode(unstoppable('corosync-qdevice'));
export const heal: Action = ({ world }) => world.lab.heal();
