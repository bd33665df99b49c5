import { execFileSync, spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Nickname, TrustFlags } from '../../src/corosync/qnetd/nss.ts';
import { readRequest } from '../../src/certificates/x509/request.ts';
import { must, orderFor, type TestAuthority } from '../unit/certificates/x509/authority.ts';
import { createNssDatabase } from '../unit/certificates/x509/nss-database.ts';
import { DEFAULT_RELEASE } from './plan.ts';
import { rootOf } from './roots.ts';
import { freePort } from '../machine/free-port.ts';

/** A file of the hosts' root tree, because the machine has no qnetd. The NSS libraries come with its certutil. */
export const inRoot = (path: string): string => join(rootOf(DEFAULT_RELEASE), path);

/** Debian's corosync-qnetd on loopback, with its files in a separate directory. */
export interface RealQnetd {
  readonly port: number;
  /** What `corosync-qnetd-tool` prints with this option. */
  tool(option: '-s' | '-l'): string;
  stop(): Promise<void>;
}

const accepts = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1');
    socket.on('connect', () => resolve(true)).on('error', () => resolve(false));
    socket.on('connect', () => socket.destroy());
  });

const untilItAccepts = async (port: number, child: ChildProcess): Promise<void> => {
  for (let attempt = 0; attempt < 100; attempt += 1) {
    if (child.exitCode !== null) throw new Error(`corosync-qnetd ended with ${child.exitCode}`);
    if (await accepts(port)) return;
    await new Promise((resolve) => setTimeout(resolve, 50));
  }
  throw new Error('corosync-qnetd does not listen');
};

/**
 * Starts one.
 * @param tls its option `-s`
 * @param options further options, for example `-c off`
 */
export const startQnetd = async (
  authority: TestAuthority,
  tls: 'off' | 'on' | 'req',
  ...options: readonly string[]
): Promise<RealQnetd> => {
  const directory = mkdtempSync(join(tmpdir(), 'qnetd-'));
  const database = await createNssDatabase(join(directory, 'nssdb'));
  await database.add(Nickname.qnetCa, TrustFlags.caOnArbiter, authority.ca.pem);
  const key = must(readRequest(await database.request('CN=x', '-k', 'ec', '-q', 'nistp256'), 'qnetd'));
  const server = must(await authority.issuer.issue(orderFor(authority, 'server', key), authority.profile('server')));
  await database.add(Nickname.qnetdCert, TrustFlags.ownCertificate, server.pem);
  const port = await freePort();
  const socket = join(directory, 'socket');
  const settings = [
    `nss_db_dir=${database.path}`,
    `lock_file=${join(directory, 'pid')}`,
    `local_socket_file=${socket}`,
  ];
  const child = spawn(
    inRoot('/usr/bin/corosync-qnetd'),
    [
      '-f',
      '-l',
      '127.0.0.1',
      '-p',
      String(port),
      '-s',
      tls,
      ...options,
      ...settings.flatMap((setting) => ['-S', setting]),
    ],
    { stdio: 'ignore' },
  );
  await untilItAccepts(port, child);
  return {
    port,
    tool: (option) =>
      execFileSync(inRoot('/usr/bin/corosync-qnetd-tool'), [option, '-p', socket], { encoding: 'utf8' }),
    async stop() {
      const ended = once(child, 'exit');
      child.kill('SIGTERM');
      await ended;
      rmSync(directory, { recursive: true });
    },
  };
};
