import type { HostAddress, HostKeyFingerprint } from '../../src/kernel/names.ts';
import type { OfferedHostKey } from '../../src/platform/ssh/host-key.ts';
import { SshFailure } from '../../src/platform/ssh/ssh-failure.ts';
import type { ConnectOptions, Ssh, SshConnection, SshTarget } from '../../src/platform/ssh/ssh.ts';

/** Hosts that exist in this process only. Any host not listed here is unreachable. */
export class FakeSsh implements Ssh {
  /** The host key that each address presents. */
  readonly shown = new Map<string, string>();
  /** Every address whose key was read, in order. */
  readonly looks: string[] = [];
  /** The login behaviour, set by tests that need it. */
  answer: (target: SshTarget, options: ConnectOptions) => Promise<SshConnection> = (target) =>
    Promise.reject(new Error(`no login on ${target.address} in this test`));

  connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection> {
    return this.answer(target, options);
  }

  readHostKey(address: HostAddress): Promise<OfferedHostKey> {
    this.looks.push(address);
    const fingerprint = this.shown.get(address);
    if (fingerprint === undefined) return Promise.reject(new SshFailure('ssh_unreachable', address));
    return Promise.resolve({ fingerprint: fingerprint as HostKeyFingerprint, keyType: 'ssh-ed25519' });
  }
}
