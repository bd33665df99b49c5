import { Injectable } from '@nestjs/common';
import type { Instant } from '../../kernel/time.ts';
import { Keyring, seal, unseal } from '../../platform/crypto/sealing.ts';
import { generateSshKey, readSshKey, type SshKeyPair } from '../../platform/crypto/ssh-keys.ts';
import { retryIfDuplicate } from '../../platform/database/constraint.ts';
import { Database, type Session, type Transaction } from '../../platform/database/database.ts';
import { TunnelKeysStore } from './tunnel-keys.store.ts';
import type { TunnelKey } from './tunnel.entity.ts';

const NAMES = ['first', 'second'] as const;
type Name = (typeof NAMES)[number];

export type KeyPairs = Readonly<Record<Name, SshKeyPair>>;

/** All keys of the tunnel server at one moment. */
export interface KeySet {
  readonly current: KeyPairs;
  /** null unless nodes are being given new ones. */
  readonly next: KeyPairs | null;
  readonly replacedAt: Instant | null;
}

/** What a node should trust. */
export const keysIn = ({ current, next }: KeySet): SshKeyPair[] =>
  [current, next].flatMap((pairs) => (pairs ? [pairs.first, pairs.second] : []));

const placeOf = (id: string) => ({ table: 'tunnel_keys', column: 'sealed_private_key', id });

/** @throws if the key file does not open it */
export const openTunnelKey = (key: Pick<TunnelKey, 'name' | 'sealedPrivateKey'>, keyring: Keyring): SshKeyPair => {
  const opened = unseal(key.sealedPrivateKey, placeOf(key.name), keyring);
  const pair = opened.ok ? readSshKey(opened.value, key.name) : opened;
  if (pair.ok) return pair.value;
  throw new Error(`The ${key.name} key of the tunnel server cannot be used. ${pair.findings[0]?.message}`);
};

/**
 * The host keys of the tunnel server. They are created on first use and stored sealed, so all processes and every backup have them. Nodes
 * accept two, so that one can be given up with a setting. `key-replacement/tunnel-keys` replaces both.
 */
@Injectable()
export class TunnelKeys {
  /** Makes a backup now, if the service makes any. The room `backups` sets it. @throws a refusal: `backup_failed` */
  backUp = (): Promise<void> => Promise.resolve();

  constructor(
    private readonly database: Database,
    private readonly store: TunnelKeysStore,
    private readonly keyring: Keyring,
  ) {}

  async get(name: Name): Promise<SshKeyPair> {
    const key = await retryIfDuplicate(
      async () => (await this.store.find(this.database.read, name)) ?? this.create(name),
    );
    return openTunnelKey(key, this.keyring);
  }

  /** Only while tunnels are on, because the keys exist from then on. */
  async all(session: Session): Promise<KeySet> {
    const rows = new Map((await this.store.all(session)).map((row) => [row.name, row]));
    const pairsOf = (first?: TunnelKey, second?: TunnelKey): KeyPairs | null =>
      first && second
        ? { first: openTunnelKey(first, this.keyring), second: openTunnelKey(second, this.keyring) }
        : null;
    const current = pairsOf(rows.get('first'), rows.get('second'));
    if (!current) throw new Error('The tunnel server has no keys yet.');
    const next = pairsOf(rows.get('next-first'), rows.get('next-second'));
    return { current, next, replacedAt: rows.get('first')?.replacedAt ?? null };
  }

  /** Reads the keys, and keeps other processes from replacing them until this transaction ends. */
  async hold(tx: Transaction): Promise<KeySet> {
    await this.store.hold(tx, 'first');
    return this.all(tx);
  }

  async storeNext(tx: Transaction, next: KeyPairs): Promise<void> {
    await this.store.deleteNext(tx);
    await this.store.insert(tx, ...NAMES.map((name) => this.rowOf(`next-${name}`, next[name])));
  }

  /** Overwrites the current keys with the next ones. */
  async switchTo(tx: Transaction, next: KeyPairs, replacedAt: Instant): Promise<void> {
    for (const name of NAMES) {
      const before = await this.store.hold(tx, name);
      const formerKeys = [...(before.formerKeys ?? []), openTunnelKey(before, this.keyring).fingerprint];
      await this.store.update(tx, { ...this.rowOf(name, next[name]), formerKeys, replacedAt });
    }
    await this.store.deleteNext(tx);
  }

  private async create(name: Name): Promise<TunnelKey> {
    const key = this.rowOf(name, await generateSshKey(''));
    await this.database.write((tx) => this.store.insert(tx, key));
    return key;
  }

  private rowOf(name: TunnelKey['name'], { privateKey }: SshKeyPair): TunnelKey {
    const sealedPrivateKey = seal(privateKey, placeOf(name), this.keyring);
    return { name, sealedPrivateKey, formerKeys: null, replacedAt: null };
  }
}
