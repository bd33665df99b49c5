import { X509Certificate } from 'node:crypto';
import { expect } from 'vitest';
import type { LabHost } from '../lab/host.ts';
import { onEach } from './hand-edits.ts';

/** What marks a private key in each form in which the usual tools write one. */
const MARKS = {
  PEM: Buffer.from('PRIVATE KEY'),
  'an NSS database': Buffer.from('SQLite format 3'),
  // The object identifier of pkcs8ShroudedKeyBag (RFC 7292).
  'PKCS #12': Buffer.from('2a864886f70d010c0a0102', 'hex'),
  // The version of an ECPrivateKey, and the header of its 32 bytes (RFC 5915).
  DER: Buffer.from('0201010420', 'hex'),
};

/** The text, followed by the bytes of all base64 in it. */
const bytesIn = (text: string): Buffer => {
  const encoded = text.match(/[A-Za-z0-9+/]{40,}/g) ?? [];
  return Buffer.concat([Buffer.from(text), ...encoded.map((run) => Buffer.from(run, 'base64'))]);
};

const publicKeyOf = async (node: LabHost): Promise<Buffer> => {
  const { stdout } = await node.run("certutil -L -n 'Cluster Cert' -d sql:/etc/corosync/qdevice/net/nssdb -a");
  return new X509Certificate(stdout).publicKey.export({ format: 'der', type: 'spki' });
};

/** Asserts that each node has a key of its own, and that the text has its public part, but no private key. */
export const expectOnlyPublicKeysIn = async (text: string, nodes: readonly LabHost[]): Promise<void> => {
  const bytes = bytesIn(text);
  const keys = await onEach(nodes, publicKeyOf);
  expect(new Set(keys.map((key) => key.toString('hex'))).size).toBe(nodes.length);
  expect(keys.map((key) => bytes.includes(key))).toEqual(nodes.map(() => true));
  expect(Object.entries(MARKS).flatMap(([form, mark]) => (bytes.includes(mark) ? [form] : []))).toEqual([]);
};
