import { Injectable } from '@nestjs/common';
import { Keyring } from '../../platform/crypto/kek.ts';
import { seal, unseal } from '../../platform/crypto/sealing.ts';
import { generateSshKey, readSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { retryIfDuplicate } from '../../platform/database/constraint.ts';
import { Database } from '../../platform/database/database.ts';
import type { TunnelKey } from './tunnel.entity.ts';
import { TunnelsStore } from './tunnels.store.ts';

const placeOf = (id: string) => ({ table: 'tunnel_keys', column: 'sealed_private_key', id });

/**
 * The host keys of the tunnel server. They are created on first use and stored sealed, so all processes and every backup have them. Nodes
 * accept two, so that one can be given up without visiting each node.
 */
@Injectable()
export class TunnelKeys {
  constructor(
    private readonly database: Database,
    private readonly store: TunnelsStore,
    private readonly keyring: Keyring,
  ) {}

  async get(name: TunnelKey['name']): Promise<SshKeyPair> {
    const { sealedPrivateKey } = await retryIfDuplicate(
      async () => (await this.store.findKey(this.database.read, name)) ?? this.create(name),
    );
    const opened = unseal(sealedPrivateKey, placeOf(name), this.keyring);
    const pair = opened.ok ? readSshKey(opened.value, name) : opened;
    if (pair.ok) return pair.value;
    throw new Error(`The ${name} key of the tunnel server cannot be used. ${pair.findings[0]?.message}`);
  }

  private async create(name: TunnelKey['name']): Promise<TunnelKey> {
    const { privateKey } = await generateSshKey('');
    const key = { name, sealedPrivateKey: seal(privateKey, placeOf(name), this.keyring) };
    await this.database.write((tx) => this.store.insertKey(tx, key));
    return key;
  }
}
