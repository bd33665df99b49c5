import { z } from 'zod';
import { vkeyText, type VerifierKey } from './rules/signed-note.ts';
import { iso } from '../kernel/time.ts';
import { ed25519Pem } from '../platform/crypto/ed25519.ts';
import { pageOf, resource, time, uuid } from '../platform/http/schemas.ts';
import type { AuditCheckpointRow } from './audit-checkpoint.entity.ts';

const size = z.coerce.number().int().min(1).max(Number.MAX_SAFE_INTEGER);
const hash = z.string().describe('SHA-256, base64.');
const note = z.string().describe('The checkpoint: a signed note in the format of C2SP tlog-checkpoint.');

export const inclusionQuery = z.strictObject({
  eventId: uuid,
  size: size.optional().describe('The size of the tree; by default that of the whole log.'),
});
export const consistencyQuery = z.strictObject({
  from: size,
  to: size.optional().describe('By default the size of the whole log.'),
});

export const logKeySchema = resource('AuditKey', {
  origin: z.string().describe('The log’s name and the first line of each checkpoint.'),
  keyId: z.string(),
  vkey: z.string().describe('Name, id and key in one string, as tools for signed notes expect it.'),
  publicKey: z.string().describe('The Ed25519 key: SubjectPublicKeyInfo in PEM.'),
});
export const checkpointSchema = resource('Checkpoint', {
  origin: z.string(),
  size: z.int().describe('How many events it covers.'),
  rootHash: hash,
  text: note,
});
export const keptCheckpointSchema = resource('StoredCheckpoint', {
  id: uuid,
  size: z.int(),
  rootHash: hash,
  text: note,
  createdAt: time,
});
export const keptCheckpointPageSchema = pageOf(keptCheckpointSchema);

export const inclusionSchema = resource('InclusionProof', {
  eventId: uuid,
  seq: z.int(),
  size: z.int(),
  leaf: z.string().describe('The canonical JSON of the event, which is hashed.'),
  leafHash: hash,
  hashes: z.array(hash).describe('PATH of RFC 6962, 2.1.1.'),
  rootHash: hash,
  checkpoint: note,
});
export const consistencySchema = resource('ConsistencyProof', {
  from: z.int(),
  to: z.int(),
  fromRootHash: hash,
  toRootHash: hash,
  hashes: z.array(hash).describe('PROOF of RFC 6962, 2.1.2.'),
  checkpoint: note,
});

export const presentLogKey = (key: VerifierKey) => ({
  origin: key.name,
  keyId: key.id,
  vkey: vkeyText(key),
  publicKey: ed25519Pem(key.publicKey),
});
export const presentKept = ({ filedAt: _, ...row }: AuditCheckpointRow) => ({ ...row, createdAt: iso(row.createdAt) });
