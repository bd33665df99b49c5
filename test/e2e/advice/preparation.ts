import { setTimeout as wait } from 'node:timers/promises';
import { expect } from 'vitest';
import { refusedKeys } from '../../unit/certificates/x509/hostile-keys.ts';
import { refusedRequests } from '../../unit/certificates/x509/hostile-requests.ts';
import type { Course, Obstacle } from './course.ts';
import {
  ARBITER_NSS,
  arbiterRuns,
  blocked,
  dropIn,
  fullRun,
  inTurn,
  onArbiter,
  qnetdWith,
  readOnly,
  RESTART_QNETD,
  running,
  shadowed,
  stopped,
  strayFile,
  unstartable,
  type Action,
  type Fault,
} from './faults.ts';
import { arbiterJob, call } from './requests.ts';

/** bash runs this before every command that sshd gives it. */
const atLogin = (line: string): Fault => onArbiter(strayFile('/root/.bashrc', line));

const otherCertutil = onArbiter(
  shadowed(
    'certutil',
    '[ "$1" = -R ] || exec /usr/bin/certutil "$@"; until [ "$1" = -o ]; do shift; done; cp /root/request "$2"',
  ),
);

const badRequest = (code: string, words: string): Obstacle => ({
  name: 'another certutil makes a bad request',
  cause: inTurn(otherCertutil.cause, ({ world }) => {
    const [, , make] = [...refusedKeys, ...refusedRequests].find((refused) => refused[1] === code) ?? expect.fail(code);
    return world.lab.arbiter.writeFile('/root/request', make());
  }),
  follow: otherCertutil.follow,
  advice: { [code]: words },
});

const stopQnetd = arbiterRuns('systemctl stop corosync-qnetd');

/** Another program takes the port of qnetd, and gives these answers, in hexadecimal. */
const squatter = (...answers: string[]): Fault & { at: string } => {
  const { cause, follow } = onArbiter(
    running(`server = socket.create_server(("", 5403)); ready()
while True:
  with server.accept()[0] as client:
    for answer in ${JSON.stringify(answers)}: client.recv(4096); time.sleep(0.2); client.send(bytes.fromhex(answer))
    time.sleep(0.2)`),
  );
  return { at: 'probe-qnetd', cause: inTurn(stopQnetd, cause), follow };
};

const HTTP = Buffer.from('HTTP/1.1 400 Bad Request\r\n\r\n').toString('hex');
const PREINIT_REPLY = '0001 00000012 0000 0004 00000001 0002 0001 02 0003 0001 01';
const SERVER_ERROR = '0005 0000000e 0000 0004 00000001 0006 0002 0004';

const visitor = onArbiter(running('held = socket.create_connection(("127.0.0.1", 5403)); ready(); time.sleep(600)'));
const otherDatabase = onArbiter(qnetdWith('-s req -S nss_db_dir=/srv/other'));
const OTHER_DATABASE = `mkdir /srv/other && cd /srv/other && certutil -N --empty-password -d . && head -c 64 /dev/urandom >noise &&
  certutil -S -x -k ec -q nistp256 -s 'CN=Qnetd Server' -n 'QNetd Cert' -t u,u,u -z noise -d . && chmod a+r *`;

const loginAs = (user: string): Action => call('PATCH /v1/ssh-credentials/{credential}', { user });

export const PREPARATION: Course = {
  name: 'the preparation of an arbiter',
  job: arbiterJob('prepare-arbiter'),
  given: inTurn(),
  obstacles: [
    {
      name: 'sudo does not lead to root',
      cause: inTurn(arbiterRuns('echo "Defaults runas_default=nosudo" >>/etc/sudoers.d/umpire'), loginAs('umpire')),
      follow: loginAs('root'),
      advice: { missing_rights: /log in as root/i },
    },
    { name: '/run is full', ...onArbiter(fullRun), advice: { run_not_written: '`df /run`' } },
    { name: 'date is broken', ...onArbiter(shadowed('date')), advice: { clock_unknown: /Run "date" there/ } },
    {
      name: 'the host is still starting',
      ...onArbiter(stopped('systemd-user-sessions')),
      advice: { host_going_down: /or wait/ },
    },
    { name: 'commands are swallowed', ...atLogin('exit 0'), advice: { ssh_command_refused: 'start-up files' } },
    {
      name: 'output is swallowed',
      ...atLogin('exec > >(grep -e --umpire-script)'),
      advice: { signs_unknown: 'see the transcript' },
    },
    { name: 'commands fail', ...atLogin("trap 'exit 3' EXIT"), advice: { command_failed: '`umpire log`' } },
    { name: 'commands hang', ...atLogin('sleep 30'), advice: { ssh_command_timeout: '`umpire log`' } },
    {
      name: 'a login prints too much',
      ...atLogin('yes | head -c 9M'),
      advice: { ssh_output_too_large: 'Log in and see' },
    },
    { name: '/run fills up', at: 'request-key', ...onArbiter(fullRun), advice: { run_not_written: '`df /run`' } },
    {
      name: 'the clock of the service is behind that of an earlier job',
      at: 'install-certificate',
      cause: arbiterRuns('date -d "20 seconds" +%s%3N | tee /run/umpire/*.fence'),
      follow: () => wait(20_000),
      advice: { fenced: 'Correct it, then run `umpire retry`', job_frozen: /retry/ },
    },
    {
      name: '/etc/corosync turns read-only',
      at: 'request-key',
      ...onArbiter(readOnly('/etc/corosync')),
      advice: { stage_not_writable: 'read-only' },
    },
    { name: 'certutil is broken', ...onArbiter(shadowed('certutil')), advice: { key_not_made: '`certutil` failed' } },
    badRequest('request_too_large', 'check `certutil` on that host'),
    badRequest('key_kind_refused', 'Check which `certutil` is installed'),
    {
      name: 'someone deletes the new database',
      at: 'install-certificate',
      cause: arbiterRuns(`rm -r ${ARBITER_NSS}.umpire-*`),
      advice: { stage_missing: 'Try again' },
    },
    {
      name: 'certutil breaks',
      at: 'install-certificate',
      ...onArbiter(shadowed('certutil')),
      advice: { certificate_not_installed: 'the transcript' },
    },
    {
      name: 'the clock jumps back',
      at: 'install-certificate',
      cause: ({ world }) => world.lab.arbiter.setClockOffset(-3 * 86_400),
      follow: ({ world }) => world.lab.arbiter.setClockOffset(0),
      advice: { certificate_not_valid: "Check the host's clock" },
    },
    {
      name: '/etc/default is read-only',
      ...onArbiter(readOnly('/etc/default')),
      advice: { options_not_written: 'could not be saved or written' },
    },
    {
      name: 'a client connects',
      at: 'start-qnetd',
      cause: inTurn(arbiterRuns(RESTART_QNETD), visitor.cause),
      follow: inTurn(visitor.follow, stopQnetd),
      advice: { qnetd_in_use: 'shows who they are' },
    },
    {
      name: 'qnetd cannot start',
      ...onArbiter(unstartable('corosync-qnetd')),
      advice: { qnetd_not_started: /syslog/ },
    },
    {
      name: 'systemd cannot set up the unit of qnetd',
      ...onArbiter(dropIn('corosync-qnetd', '[Service]\nWorkingDirectory=/missing')),
      advice: { qnetd_not_started: 'first error of the unit' },
    },
    {
      name: 'qnetd runs as root',
      ...onArbiter(dropIn('corosync-qnetd', '[Service]\nUser=root')),
      advice: { qnetd_privileged: "Restore Debian's unit" },
    },
    {
      name: 'qnetd runs with -c off',
      ...onArbiter(qnetdWith('-s req -c off')),
      advice: { arbiter_asks_no_certificate: 'Remove it' },
    },
    {
      name: 'qnetd reads another database',
      given: arbiterRuns(OTHER_DATABASE),
      ...otherDatabase,
      advice: { arbiter_certificate_differs: 'shows what listens there' },
    },
    {
      name: 'a firewall drops packets',
      ...onArbiter(blocked(5403, 'drop')),
      advice: { qnetd_timeout: /Check that all firewalls/ },
    },
    {
      name: 'there is no route',
      ...onArbiter(blocked(5403, 'reject with icmpx host-unreachable')),
      advice: { qnetd_unreachable: /and the network/ },
    },
    { name: 'someone stops qnetd', at: 'probe-qnetd', cause: stopQnetd, advice: { qnetd_refused: /is running/ } },
    { name: 'a proxy hangs up', ...squatter(''), advice: { qnetd_closed: 'proxy in between' } },
    { name: 'a web server has the port', ...squatter(HTTP), advice: { not_qnetd: 'Stop it' } },
    { name: 'an imitation of qnetd refuses', ...squatter(SERVER_ERROR), advice: { qnetd_error: 'its version' } },
    {
      name: 'an imitation of qnetd has no TLS',
      ...squatter(PREINIT_REPLY, HTTP),
      advice: { qnetd_tls_failed: 'what listens' },
    },
  ],
};
