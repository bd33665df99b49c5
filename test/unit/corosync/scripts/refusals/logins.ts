import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { enrolmentScript } from '../../../../../src/inventory/tunnels/enrolment-texts.ts';
import { Secret } from '../../../../../src/platform/crypto/secret.ts';
import { withProof } from '../../../../../src/platform/tunnel/answer-proof.ts';
import {
  all,
  change,
  command,
  directory,
  ends,
  fails,
  file,
  on,
  prints,
  uninstalled,
  UNITS,
  type Case,
  type Run,
  type Step,
  type Table,
} from './table.ts';

const KEYS = '/root/.ssh/authorized_keys';
const [OWN_KEY, NEW_KEY, OTHER_KEY] = [
  'ssh-ed25519 AAAAown umpire',
  'ssh-ed25519 AAAAnew umpire',
  'ssh-ed25519 AAAAother admin',
];
const root = prints('getent', 'passwd root', 'root:x:0:0:root:/root:/bin/bash');
const authorizeKey = (action: string): Run =>
  change(SCRIPTS.authorizeKey, [action, 'root'], { PAYLOAD_OWN: OWN_KEY, PAYLOAD_KEY: NEW_KEY });

const REWRITE_CASES: readonly Case[] = [
  ['the file cannot be replaced', 'authorized_keys_not_written', fails('mv', `*${KEYS}`)],
  [
    'the file is edited meanwhile',
    'authorized_keys_not_written',
    on('sync', '*', `echo ${OTHER_KEY} >${KEYS}`),
    { files: { [KEYS]: `${OTHER_KEY}\n` } },
  ],
];

const LINE_SECRET = new Secret('b'.repeat(32));
const SCRIPT = enrolmentScript({
  server: { host: 'umpire.example', port: 2222 },
  publicKeys: ['ssh-ed25519 AAAAserver'],
  isReusable: false,
  processName: 'umpire-3c6f0d2b',
});
export const ENROL = { text: `echo ${'a'.repeat(32)}.${LINE_SECRET.reveal()} |\n${SCRIPT}` };
const ENROLLED = withProof('enrol', `tunnel-1\n${OWN_KEY}`, LINE_SECRET);
const TUNNEL_ID = '/etc/umpire-tunnel/id';
const TUNNEL_FILES = [KEYS, '/etc/umpire-tunnel/*', `${UNITS}/umpire-tunnel.service`];
const START_TUNNEL = ['systemctl enable *', 'systemctl restart umpire-tunnel.service'];
const SSHD = {
  listenaddress: '0.0.0.0:22',
  hostkey: '/etc/ssh/ssh_host_ed25519_key',
  permitrootlogin: 'without-password',
  authorizedkeysfile: '.ssh/authorized_keys .ssh/authorized_keys2',
};
const sshd = (settings: Readonly<Record<string, string>> = {}): Step =>
  prints(
    'sshd',
    '-T *',
    Object.entries({ ...SSHD, ...settings })
      .map((setting) => setting.join(' '))
      .join('\n'),
  );

export const ENROLLING = all(root, sshd(), prints('ssh', '* enrol *', ENROLLED));

const KNOWN_HOSTS = '/etc/umpire-tunnel/known_hosts';
const TUNNEL_CONFIG = '/etc/umpire-tunnel/ssh_config';
const PROXY = '/etc/umpire-tunnel/proxy';
const sshSays = (line: string): Step => on('ssh', '*', `printf '%s\\r\\n' '${line}' >&2; exit 255`);

export const LOGIN_TABLES: readonly Table[] = [
  {
    title: 'authorize-key.sh add',
    given: all(root, file(KEYS, `${OWN_KEY}\n`)),
    run: authorizeKey('add'),
    does: [KEYS],
    cases: [
      ...REWRITE_CASES,
      ['the current key is in no file', 'authorized_key_not_found', file(KEYS, `${OTHER_KEY}\n`)],
    ],
  },
  {
    title: 'authorize-key.sh remove',
    given: all(root, file(KEYS, `${OWN_KEY}\n${NEW_KEY}\n`)),
    run: authorizeKey('remove'),
    does: [KEYS],
    cases: REWRITE_CASES,
  },
  {
    title: 'trust-tunnel-keys.sh',
    given: all(
      file(KNOWN_HOSTS, 'umpire ssh-ed25519 AAAAold\n'),
      sshSays('node@umpire: Permission denied (publickey).'),
    ),
    run: change(SCRIPTS.trustTunnelKeys, [], { PAYLOAD_KNOWN_HOSTS: 'umpire ssh-ed25519 AAAAnew' }),
    does: [KNOWN_HOSTS],
    cases: [
      [
        'the server has none of the keys',
        'tunnel_keys_not_proven: (Host key verification failed.)',
        sshSays('Host key verification failed.'),
      ],
      [
        'a firewall forbids the call',
        'tunnel_keys_not_proven: port 443',
        sshSays('ssh: connect to host umpire.example port 443: Permission denied'),
      ],
      ['the call ends without a word', 'tunnel_keys_not_proven: no answer', on('ssh', '*', 'exit 255')],
      ['the keys cannot be put into /run', 'run_not_written', fails('mv', '*/run/umpire/known_hosts')],
      ['the file cannot be replaced', 'tunnel_keys_not_written', fails('mv', `*${KNOWN_HOSTS}`)],
    ],
  },
  {
    title: 'move-tunnel.sh',
    given: all(
      file(TUNNEL_CONFIG, 'Host umpire\n  HostName old.example\n  Port 443\n'),
      file(PROXY, "request='CONNECT old.example:443 HTTP/1.1\\r\\nHost: old.example:443\\r\\n\\r\\n'\n"),
      sshSays('node@umpire: Permission denied (publickey).'),
    ),
    run: change(SCRIPTS.moveTunnel, ['2001:db8::1', '2222']),
    does: [PROXY, TUNNEL_CONFIG],
    cases: [
      [
        'another server has the address',
        'tunnel_address_not_proven: [2001:db8::1]:2222',
        sshSays('Host key verification failed.'),
      ],
      [
        'the settings were edited',
        'tunnel_address_not_written: ssh_config',
        file(TUNNEL_CONFIG, 'HostName=old.example\n'),
      ],
      ['the proxy’s program was edited', 'tunnel_address_not_written: proxy', file(PROXY, 'exec nc old.example 443\n')],
      ['the proxy’s program cannot be put into /run', 'run_not_written', fails('mv', '*/run/umpire/proxy')],
      ['the proxy’s program cannot be replaced', 'tunnel_address_not_written', fails('mv', `*${PROXY}`)],
    ],
  },
  {
    title: 'move-tunnel.sh without a proxy',
    given: all(
      file(TUNNEL_CONFIG, 'Host umpire\n  HostName old.example\n  Port 443\n'),
      sshSays('node@umpire: Permission denied (publickey).'),
    ),
    run: change(SCRIPTS.moveTunnel, ['new.example', '443']),
    does: [TUNNEL_CONFIG],
    cases: [['the settings cannot be replaced', 'tunnel_address_not_written', fails('mv', `*${TUNNEL_CONFIG}`)]],
  },
  {
    title: 'enrol.sh',
    given: all(ENROLLING, file('/proc/700/comm', 'umpire-another1\n')),
    run: command(ENROL),
    does: [...TUNNEL_FILES, ...START_TUNNEL],
    cases: [
      ['the user is not root', ends(1, 'as root'), prints('id', '-u', '1000')],
      ['Umpire runs on the host', ends(1, 'own server'), file('/proc/812/comm', 'umpire-3c6f0d2b\n')],
      ['the host has no systemd', ends(1, 'no systemd'), uninstalled('systemctl')],
      ['sshd does not print its settings', ends(1, 'cannot be read'), fails('sshd')],
      ['sshd has no Ed25519 key', ends(1, 'as a HostKey'), sshd({ hostkey: '/etc/ssh/ssh_host_rsa_key' })],
      ['sshd does not let root log in', ends(1, 'PermitRootLogin'), sshd({ permitrootlogin: 'no' })],
      ['sshd accepts no keys', ends(1, 'PubkeyAuthentication yes'), sshd({ pubkeyauthentication: 'no' })],
      ['a key is not enough', ends(1, 'Methods publickey'), sshd({ authenticationmethods: 'publickey,password' })],
      ['root is not an allowed user', ends(1, 'AllowUsers ops root'), sshd({ allowusers: 'ops' })],
      ['a group of root is denied', ends(1, 'DenyGroups nobody'), sshd({ denygroups: 'root', maxsessions: '77' })],
      [
        'hosts.deny covers the tunnel',
        ends(1, 'sshd: 127.0.0.1'),
        all(file('/etc/hosts.deny', 'ALL: ALL\n'), prints('ssh', '-nF none *', 'Connection reset by peer')),
      ],
      ['the account has expired', ends(1, 'chage -E'), prints('getent', 'shadow root', 'root:*:1:0::::2:')],
      [
        'the password has expired',
        ends(1, '-M -1 root'),
        all(sshd({ usepam: 'yes' }), prints('getent', 'shadow root', 'root:*:1:0:365:7:::')),
      ],
      ['the account is locked', ends(1, "usermod -p '*'"), prints('getent', 'shadow root', 'root:!$y$j:1:0:::::')],
      ['root has no shell', ends(1, 'usermod -s'), prints('getent', 'passwd root', 'root:x:0:0::/root:/bin/false')],
      ['the service rejects the line', ends(1, ''), fails('ssh', '* check')],
      ['the service rejects the host', ends(1, ''), fails('ssh', '* enrol *')],
      [
        'the key in the answer was exchanged',
        ends(1, 'not from Umpire'),
        prints('ssh', '* enrol *', ENROLLED.replace(OWN_KEY, OTHER_KEY)),
      ],
      [
        'sshd reads no file of keys',
        ends(1, 'reads no authorized_keys'),
        sshd({ authorizedkeysfile: 'none' }),
        { after: [TUNNEL_ID] },
      ],
      ['the key cannot be written', ends(1, 'cannot be written'), directory(KEYS), { after: [TUNNEL_ID] }],
      [
        'the unit cannot be enabled',
        ends(1, 'could not be set up'),
        fails('systemctl', 'enable *'),
        { after: TUNNEL_FILES },
      ],
      [
        'pam_access rejects the login',
        ends(1, '+:root:127.0.0.1'),
        all(
          fails('ssh', '* wait'),
          prints('journalctl', '*', "pam_access(sshd:account): access denied for user `root' from `127.0.0.1'"),
        ),
        { after: [...TUNNEL_FILES, ...START_TUNNEL] },
      ],
      [
        'the tunnel does not come up',
        ends(1, 'journalctl'),
        fails('ssh', '* wait'),
        { after: [...TUNNEL_FILES, ...START_TUNNEL] },
      ],
    ],
  },
];
