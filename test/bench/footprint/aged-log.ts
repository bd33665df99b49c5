import { GrowingTree } from '../../../src/audit/rules/growing-tree.ts';
import { hashedOf, leafText, type LoggedEvent } from '../../../src/audit/rules/leaf.ts';
import { checkpointBody, signedNote, verifierKey } from '../../../src/audit/rules/signed-note.ts';
import { HOUR_MS } from '../../../src/kernel/time.ts';
import { sha256Bytes } from '../../../src/platform/crypto/digest.ts';
import { generateEd25519, signEd25519 } from '../../../src/platform/crypto/ed25519.ts';
import { randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { seal, type Keyring } from '../../../src/platform/crypto/sealing.ts';
import type { Insert, Row } from '../harness/seed.ts';

const TILE_WIDTH = 256;
const KEY_PLACE = { table: 'audit_log_key', column: 'sealed_private_key', id: 'this' };

/** Writes an audit log that `umpire audit verify` accepts, with a checkpoint for each hour that had events. */
export class AgedLog {
  private readonly key = generateEd25519();
  private readonly verifier = verifierKey(sha256Bytes, `umpire/${randomUUIDv7()}`, this.key.publicKey);
  private readonly tree = new GrowingTree(sha256Bytes);
  private readonly tiles: GrowingTree[] = [];
  private readonly insert: Insert;
  private signedAt = 0;

  constructor(insert: Insert, keyring: Keyring) {
    this.insert = insert;
    insert('audit_log_key', {
      key: 'this',
      origin: this.verifier.name,
      public_key: this.key.publicKey.toBase64(),
      sealed_private_key: seal(this.key.privateKeyPem, KEY_PLACE, keyring),
      created_at: 0,
    });
  }

  get size(): number {
    return this.tree.size;
  }

  append(row: Row): void {
    const event = { ...row, seq: this.size, customerId: row['customer_id'] } as unknown as LoggedEvent;
    const hash = sha256Bytes(Buffer.from(hashedOf(leafText(event))));
    this.insert('audit_events', { ...row, seq: event.seq, leaf_hash: hash.toBase64() });
    this.tree.add(hash);
    this.addToTile(0, hash);
    if (event.at >= this.signedAt + HOUR_MS) this.sign(event.at);
  }

  private addToTile(tier: number, hash: Uint8Array): void {
    const tile = (this.tiles[tier] ??= new GrowingTree(sha256Bytes));
    tile.add(hash);
    if (tile.size < TILE_WIDTH) return;
    const position = this.size / TILE_WIDTH ** (tier + 1) - 1;
    this.insert('audit_nodes', { tier: tier + 1, position, hash: tile.root.toBase64() });
    this.tiles[tier] = new GrowingTree(sha256Bytes);
    this.addToTile(tier + 1, tile.root);
  }

  private sign(at: number): void {
    const rootHash = this.tree.root.toBase64();
    const body = checkpointBody({ origin: this.verifier.name, size: this.size, rootHash });
    const text = signedNote(body, this.verifier, signEd25519(this.key.privateKeyPem, Buffer.from(body)));
    this.insert('audit_checkpoints', {
      id: randomUUIDv7(),
      size: this.size,
      root_hash: rootHash,
      text,
      created_at: at,
    });
    this.signedAt = at;
  }
}
