/* Faults under a running daemon that show only at its next start. */

export interface StartFault {
  readonly name: string;
  readonly cause: string;
  /** What the failed check says. */
  readonly says: RegExp;
  /** What a person does about that. */
  readonly cure: string;
}

export const CONF = '/etc/corosync/corosync.conf';
const DEFAULTS = '/etc/default/corosync-qdevice';
const DROP_IN = '/etc/systemd/system/umpire-qnetd@5410.service.d';

const edited = (file: string, edit: string) => ({
  cause: `cp -p ${file} /root/before && sed -i '${edit}' ${file} && ! cmp -s ${file} /root/before`,
  cure: `cp -p /root/before ${file}`,
});

const movedAway = (file: string) => ({
  cause: `echo ${file} >/root/place && mv "$(cat /root/place)" /root/moved`,
  cure: 'mv /root/moved "$(cat /root/place)"',
});

export const OF_COROSYNC: readonly StartFault[] = [
  {
    name: 'a time with a unit',
    ...edited(CONF, String.raw`s/^totem {/&\n  token: 10s/`),
    says: /refuses its configuration.*parser error: \/etc\/corosync\/corosync\.conf:\d+.*10s/,
  },
  {
    name: 'a cipher without a hash, and no log on standard error',
    ...edited(
      CONF,
      String.raw`s/secauth: on/crypto_cipher: aes256\n  crypto_hash: none/; s/^logging {/&\n  to_stderr: no/`,
    ),
    says: /crypto_cipher requires crypto_hash/,
  },
  {
    name: 'a name that does not resolve',
    ...edited(CONF, 's/ring0_addr: 10.77.1.2/ring0_addr: gone.invalid/'),
    says: /gone\.invalid/,
  },
  {
    name: 'a user that does not exist',
    cause: String.raw`mkdir -p /etc/corosync/uidgid.d && printf 'uidgid {\n  uid: nagios\n}\n' >/etc/corosync/uidgid.d/nagios`,
    says: /nagios/,
    cure: 'rm /etc/corosync/uidgid.d/nagios',
  },
  {
    name: 'a missing library',
    ...movedAway('/usr/lib/*/libknet.so.1'),
    says: /^corosync\.service .*libknet\.so\.1 => not found/,
  },
  {
    name: 'an option that votequorum refuses',
    ...edited(CONF, String.raw`s/^quorum {/&\n  last_man_standing: 1/`),
    says: /quorum\.last_man_standing beside the device\. Remove/,
  },
];

export const OF_THE_DEVICE: StartFault = {
  name: 'options that are not in effect yet',
  ...edited(DEFAULTS, 's|^COROSYNC_QDEVICE_OPTIONS=.*|COROSYNC_QDEVICE_OPTIONS="-S net_nss_db_dir=/etc/pki/old"|'),
  says: /corosync-qdevice\.service .*net_nss_db_dir=\/etc\/pki\/old\. Undo/,
};

export const OF_QNETD: readonly StartFault[] = [
  {
    name: 'a missing environment file',
    cause: String.raw`mkdir -p ${DROP_IN} && printf '[Service]\nEnvironmentFile=/etc/gone\n' >${DROP_IN}/x.conf && systemctl daemon-reload`,
    says: /its EnvironmentFile \/etc\/gone is missing/,
    cure: 'touch /etc/gone',
  },
  {
    name: 'a missing program',
    ...movedAway('/usr/bin/corosync-qnetd'),
    says: /its program \/usr\/bin\/corosync-qnetd is missing/,
  },
];
