import { Inject, Injectable } from '@nestjs/common';
import type { Chooser } from '../../kernel/chooser.ts';
import { error, type Finding } from '../../kernel/finding.ts';
import type { SshLogin } from '../../kernel/ssh-login.ts';
import type { HostAddress, HostKeyFingerprint, UserName } from '../../kernel/names.ts';
import { Keyring, unseal } from '../../platform/crypto/sealing.ts';
import { Secret } from '../../platform/crypto/secret.ts';
import { Database } from '../../platform/database/database.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { HostConnections } from '../../platform/ssh/host-connections.ts';
import { RouteOutages } from '../../platform/ssh/route-outages.ts';
import { SshFailure } from '../../platform/ssh/ssh-failure.ts';
import { SSH, type ConnectOptions, type Ssh, type SshTarget } from '../../platform/ssh/ssh.ts';
import type { CommandRecord } from '../../platform/ssh/transcript.ts';
import { withPermits } from '../../platform/ssh/with-permits.ts';
import { Permits } from '../permits/permits.ts';
import type { HostKey } from './host-key.entity.ts';
import { HostRefusal } from './host-session.ts';
import { HostsStore } from './hosts.store.ts';
import { Routes, type RoutedHost } from './routes.ts';
import { chooserOf } from './rules/chooser.ts';
import { isSameEndpoint } from './rules/ssh-endpoint.ts';
import type { SshCredential } from './ssh-credential.entity.ts';

/** How to reach a registered host. Both nodes and arbiters have this shape. */
export interface HostRef extends RoutedHost {
  readonly id: string;
  /** Only the provider's hosts have none. */
  readonly customerId?: string | null;
  readonly sshPort: number;
  readonly credentialId: string;
  readonly hostKeyId: string;
  /** A key that a person has confirmed but that is not on record for this host yet. It replaces the recorded one. */
  readonly confirmedKey?: string;
  /** Who chose the place of a host with `confirmedKey`; by default the provider. */
  readonly chosenBy?: Chooser;
  /** Logs in with the second key of a credential that is being rotated. */
  readonly withOtherKey?: boolean;
  /** Never uses a spare login, which stays open after its key has been removed. */
  readonly withNewLogin?: boolean;
  /** Gets the authentication methods that its sshd offers. */
  readonly onMethods?: ConnectOptions['onMethods'];
}

/** The place that a credential's sealed key is bound to. */
export const sealedKeyPlace = (credentialId: string) => ({
  table: 'ssh_credentials',
  column: 'sealed_private_key',
  id: credentialId,
});

export const otherKeyPlace = (id: string) => ({ table: 'ssh_credentials', column: 'sealed_other_key', id });

interface ReachOptions extends Pick<ConnectOptions, 'onCommand' | 'opensAhead'> {
  /** Asked at each login: whether to wait for a host whose route has just broken. */
  readonly isPatient?: () => boolean;
}

const CONNECT_MS = 10_000;

/** Opens connections to registered hosts. Each needs a confirmed host key and a credential. */
@Injectable()
export class ReachHosts {
  private readonly outages = new RouteOutages();

  constructor(
    private readonly database: Database,
    private readonly hosts: HostsStore,
    private readonly keyring: Keyring,
    private readonly routes: Routes,
    private readonly permits: Permits,
    @Inject(SSH) private readonly ssh: Ssh,
  ) {}

  /** Connections to these hosts by their ids. Each is opened on first use and then shared. */
  connections(
    hosts: readonly HostRef[],
    { onCommand, isPatient, opensAhead }: ReachOptions = {},
  ): HostConnections<string> {
    return new HostConnections(async (hostId, signal, hasLoggedOut) => {
      const host = hosts.find((candidate) => candidate.id === hostId);
      if (!host) throw new Error(`no connection was prepared for host ${hostId}`);
      const recorded = host.confirmedKey
        ? null
        : await this.hosts.findHostKey(this.database.read, EVERYTHING, host.hostKeyId);
      const chooser = recorded ? chooserOf(recorded) : (host.chosenBy ?? 'provider');
      const { target, login } = await this.target(host, host.confirmedKey ?? requireConfirmed(host, recorded), chooser);
      const observer = onCommand && ((record: CommandRecord) => onCommand({ ...record, login }));
      const { onMethods } = host;
      const isNewLogin = hasLoggedOut || host.withNewLogin || onMethods !== undefined;
      const options = { deadlineMs: CONNECT_MS, signal, onCommand: observer, opensAhead, isNewLogin, onMethods };
      const waiting = { isPatient: isPatient?.() ?? false, signal };
      try {
        const connection = await this.outages.logIn(target, waiting, () => this.ssh.connect(target, options));
        if (recorded?.changedTo) await this.storeChange(host, recorded, null);
        return withPermits(connection, ({ routine }) => this.permits.forHost(host, routine?.isWatching));
      } catch (thrown) {
        if (recorded && thrown instanceof SshFailure && thrown.code === 'host_key_mismatch')
          await this.storeChange(host, recorded, String(thrown.finding.params['offered']));
        throw thrown;
      }
    });
  }

  /** Lets the list of host keys show that a host presents another key, or its own again. If this fails, the next login repeats it. */
  private async storeChange(host: HostRef, recorded: HostKey, changedTo: string | null): Promise<void> {
    if (!isSameEndpoint({ ...recorded, sshPort: recorded.port }, host) || recorded.changedTo === changedTo) return;
    await this.database.write((tx) => this.hosts.storeChangedTo(tx, recorded, changedTo)).catch(() => undefined);
  }

  /** @throws HostRefusal when the host's credential or its route cannot be used */
  private async target(
    host: HostRef,
    hostKey: string,
    chooser: Chooser,
  ): Promise<{ target: SshTarget; login: SshLogin }> {
    const credential = await this.hosts.findCredential(this.database.read, EVERYTHING, host.credentialId);
    if (!credential) throw new HostRefusal(error('credential_missing', host.address));
    const target = {
      address: host.address as HostAddress,
      port: host.sshPort,
      route: await this.routes.to(host, host.customerId ?? null, chooser),
      user: credential.user as UserName,
      privateKey: this.privateKey(credential, host.withOtherKey),
      hostKey: hostKey as HostKeyFingerprint,
    };
    return { target, login: { user: credential.user, credential: credential.fingerprint, hostKey: target.hostKey } };
  }

  /** The fingerprint that the host has to show; null if none is confirmed. */
  async confirmedKeyOf({ hostKeyId }: HostRef): Promise<string | null> {
    const hostKey = await this.hosts.findHostKey(this.database.read, EVERYTHING, hostKeyId);
    return hostKey?.status === 'confirmed' ? hostKey.fingerprint : null;
  }

  /** @throws HostRefusal when the key cannot be decrypted */
  privateKey(credential: SshCredential, isOther = false): Secret {
    const opened = isOther
      ? unseal(credential.sealedOtherKey ?? '', otherKeyPlace(credential.id), this.keyring)
      : unseal(credential.sealedPrivateKey, sealedKeyPlace(credential.id), this.keyring);
    if (opened.ok) return opened.value;
    throw new HostRefusal(opened.findings[0] ?? error('seal_broken', credential.name));
  }
}

/** @returns the fingerprint that the host has to show */
const requireConfirmed = (host: HostRef, hostKey: HostKey | null): string => {
  if (hostKey?.status === 'confirmed' && hostKey.fingerprint !== null) return hostKey.fingerprint;
  throw new HostRefusal(unconfirmed(host, hostKey?.fingerprint ?? null));
};

const unconfirmed = (host: HostRef, fingerprint: string | null): Finding =>
  error('host_key_unconfirmed', host.address, {
    hostKeyId: host.hostKeyId,
    ...(fingerprint === null ? {} : { fingerprint }),
    detail:
      fingerprint === null
        ? `Umpire has not been able to read the SSH host key of ${host.address}. Make the host reachable, then confirm its key with "umpire keys confirm".`
        : `The SSH host key of ${host.address} is not confirmed. Compare ${fingerprint} on the host, then confirm it with "umpire keys confirm".`,
  });
