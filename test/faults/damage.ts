/** A state that somebody has left the hosts in before a job, and that its undo has to restore. Both are lines of shell. */
export interface Damage {
  readonly cause: string;
  readonly repair: string;
}

export const DEVICE = 'corosync-qdevice.service';
export const SHARED_QNETD = 'corosync-qnetd.service';
/** The first port that an arbiter gives to a customer. */
export const OWN_QNETD = 'umpire-qnetd@5410.service';

const linkOf = (unit: string): string => `/etc/systemd/system/multi-user.target.wants/${unit}`;

/** qnetd 3.0.3 can crash if the devices of a cluster are stopped while they connect, and all lanes share one qnetd. */
const UNTIL_VOTING = `timeout 20 sh -c 'until corosync-qdevice-tool -sv | grep -q "Yes (cast vote)"; do sleep 0.1; done'`;

export const stopped = (unit: string): Damage => ({
  cause: `systemctl stop ${unit}`,
  repair: `systemctl reset-failed; systemctl start ${unit}${unit === DEVICE ? ` && ${UNTIL_VOTING}` : ''}`,
});

/** `systemctl disable` and `enable` would also change the SysV links. */
export const disabled = (unit: string): Damage => ({
  cause: `mv ${linkOf(unit)} /run/link`,
  repair: `mv /run/link ${linkOf(unit)}`,
});

export const enabled = (unit: string): Damage => ({
  cause: `ln -s /lib/systemd/system/${unit} ${linkOf(unit)}`,
  repair: `rm ${linkOf(unit)}`,
});

export const masked = (unit: string): Damage => ({
  cause: `systemctl mask ${unit}`,
  repair: `systemctl unmask ${unit}`,
});

const CONF = '/etc/corosync/corosync.conf';

/** As a template leaves the file: without the device, which still runs. */
export const REVERTED: Damage = {
  cause: `cp -p ${CONF} /run/conf && sed -i '/^  device {/,/^  }/d' ${CONF} && ! cmp -s ${CONF} /run/conf`,
  repair: `cp -p /run/conf ${CONF}`,
};

export const allOf = (...damages: readonly Damage[]): Damage => ({
  cause: damages.map(({ cause }) => cause).join(' && '),
  repair: damages
    .map(({ repair }) => repair)
    .toReversed()
    .join(' && '),
});
