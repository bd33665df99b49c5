import { execFile } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import ssh2, { type ParsedKey } from 'ssh2';
import { expect } from 'vitest';
import { SshFailure } from '../../../../src/platform/ssh/ssh-failure.ts';
import type { SshConnection, SshTarget } from '../../../../src/platform/ssh/ssh.ts';
import { makeKey, Sshd } from '../../../unit/platform/ssh/sshd.ts';

export interface Outcome {
  readonly exitCode: number;
  readonly output: string;
}

export const tokenIn = (line: string): string => /echo (\w{32})\.\w{32} /.exec(line)?.[1] ?? 'no token';

const HOST_KEY = 'etc/ssh/ssh_host_ed25519_key';

/** Runs the unit's command once, as `restart` does. */
const systemctl = (root: string): string => `
case $1 in restart | stop) [ ! -e ${root}/pid ] || { kill "$(cat ${root}/pid)" 2>/dev/null; rm ${root}/pid; } ;; esac
[ "$1" = restart ] || exit 0
$(sed -n 's/^ExecStart=//p' ${root}/etc/systemd/system/umpire-tunnel.service) >${root}/journal 2>&1 </dev/null &
echo $! >${root}/pid`;

const running = new Set<CallingNode>();

/** The tests may not run as root, so the login is a fake: it needs the key in a node's file, and runs nothing. */
export const logInToCallingNode = ({ address, hostKey, privateKey }: SshTarget): Promise<SshConnection> => {
  const key = (ssh2.utils.parseKey(privateKey.reveal()) as ParsedKey).getPublicSSH().toString('base64');
  if (![...running].some((node) => node.fingerprint === hostKey && node.read('authorized_keys').includes(key)))
    return Promise.reject(new SshFailure('ssh_authentication_failed', address));
  const lost = () => Promise.reject(new SshFailure('ssh_connection_lost', address));
  const close = () => Promise.resolve();
  const commands = { run: lost, script: lost, forward: lost };
  return Promise.resolve({ host: address, isOpen: true, ...commands, close, [Symbol.asyncDispose]: close });
};

/** A node with the real ssh and sshd on loopback. Its `/etc` is a temporary folder, and its systemd a few lines of shell. */
export class CallingNode implements AsyncDisposable {
  private constructor(
    private readonly root: string,
    readonly sshd: Sshd,
    readonly fingerprint: string,
  ) {}

  /** @param original the node whose host key it has, if it is a clone */
  static async start(hostname: string, original?: CallingNode): Promise<CallingNode> {
    const root = mkdtempSync(join(tmpdir(), 'umpire-node-'));
    for (const folder of ['bin', 'run', 'etc/corosync', 'etc/ssh', 'etc/systemd/system'])
      mkdirSync(join(root, folder), { recursive: true });
    if (original) copyFileSync(join(original.root, HOST_KEY), join(root, HOST_KEY));
    const { fingerprint } = original ?? makeKey(root, HOST_KEY, 'ed25519');
    writeFileSync(join(root, 'etc/corosync/corosync.conf'), '');
    const settings = [`HostKey ${root}/${HOST_KEY}`, `AuthorizedKeysFile ${root}/authorized_keys`];
    const sshd = await Sshd.start(['ecdsa'], settings);
    writeFileSync(join(root, 'sshd_config'), [...settings, `Port ${sshd.target.port}`, ''].join('\n'));
    const programs = {
      sshd: `exec /usr/sbin/sshd -f ${root}/sshd_config "$@"`,
      systemctl: systemctl(root),
      uname: `echo ${hostname}`,
      ip: 'echo "192.0.2.1 via 192.168.1.1 dev eth0 src 192.168.1.11 uid 0"',
      id: 'echo 0',
      sync: ':',
    };
    for (const [name, text] of Object.entries(programs))
      writeFileSync(join(root, 'bin', name), `#!/bin/sh\n${text}\n`, { mode: 0o755 });
    const node = new CallingNode(root, sshd, fingerprint);
    running.add(node);
    return node;
  }

  /** A filter that makes a script use this node's folder. */
  get relocation(): string {
    return `sed -e s,/etc/,${this.root}/etc/,g -e s,/proc/,${this.root}/proc/,g`;
  }

  /** Runs the line of an invitation. It and its script find this node's folder in place of `/etc`, and no process of the machine. */
  paste(line: string): Promise<Outcome> {
    const moved = line.replaceAll(/\/(etc|run)\//g, `${this.root}/$1/`);
    const script = `${this.root}/run/umpire-setup.sh`;
    return this.run(moved.replace(`| sh ${script}`, () => `| sh -c "$(${this.relocation} ${script})"`));
  }

  /** Runs a line, and does something while its script is about to run this program. */
  async pasteWith(line: string, program: 'uname' | 'systemctl', meanwhile: () => Promise<unknown>): Promise<Outcome> {
    const pause = `[ -e ${this.root}/resumed ] || : >${this.root}/paused; while [ -e ${this.root}/paused ]; do sleep 0.05; done`;
    const original = this.read(`bin/${program}`);
    rmSync(this.path('resumed'), { force: true });
    writeFileSync(this.path(`bin/${program}`), original.replace('\n', `\n${pause}\n`));
    const outcome = this.paste(line);
    try {
      await expect.poll(() => existsSync(this.path('paused'))).toBe(true);
      await meanwhile();
    } finally {
      writeFileSync(this.path('resumed'), '');
      rmSync(this.path('paused'), { force: true });
    }
    return outcome.finally(() => writeFileSync(this.path(`bin/${program}`), original));
  }

  /** What a line has left here. */
  installed(): string[] {
    const files = ['authorized_keys', 'etc/umpire-tunnel', 'etc/systemd/system/umpire-tunnel.service'];
    return files.filter((name) => existsSync(this.path(name)));
  }

  run(command: string): Promise<Outcome> {
    const env = { PATH: `${this.root}/bin:${process.env['PATH']}` };
    return new Promise((resolve) => {
      execFile('/bin/sh', ['-c', command], { env }, (failure, stdout, stderr) =>
        resolve({ exitCode: Number(failure?.code ?? 0), output: stdout + stderr }),
      );
    });
  }

  path(name: string): string {
    return join(this.root, name);
  }

  /** Empty if there is no such file. */
  read(name: string): string {
    return existsSync(this.path(name)) ? readFileSync(this.path(name), 'utf8') : '';
  }

  async [Symbol.asyncDispose](): Promise<void> {
    running.delete(this);
    await this.run('systemctl stop');
    await this.sshd[Symbol.asyncDispose]();
    rmSync(this.root, { recursive: true, force: true });
  }
}
