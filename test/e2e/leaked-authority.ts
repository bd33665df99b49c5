import { join } from 'node:path';
import Sqlite from 'better-sqlite3';
import { readKekFile } from '../../src/platform/config/kek-file.ts';
import { Keyring, unseal } from '../../src/platform/crypto/sealing.ts';
import type { Service } from './service.ts';

/** A CA with its private key, both in PEM. */
export interface Authority {
  readonly certificate: string;
  readonly privateKey: string;
}

const customerOption = `
SELECT ca.id, ca.pem, ca.sealed_private_key AS sealed FROM certificate_authorities ca
JOIN qnetd_instances instance ON instance.id = ca.instance_id WHERE instance.customer_id = ?`;

/**
 * The CA of a customer's own qnetd. Its key never leaves the service, so this takes what only the service has: its database and the key
 * file beside it.
 */
export const leakedAuthority = ({ dataDirectory }: Service, customerId: string): Authority => {
  const database = new Sqlite(join(dataDirectory, 'umpire.sqlite'), { readonly: true });
  const row = database.prepare<[string], { id: string; pem: string; sealed: string }>(customerOption).get(customerId);
  database.close();
  const keys = readKekFile(join(dataDirectory, 'kek'));
  if (!row || !keys) throw new Error(`there is no CA of the customer ${customerId}, or no key that opens it`);
  const place = { table: 'certificate_authorities', column: 'sealed_private_key', id: row.id };
  const opened = unseal(row.sealed, place, new Keyring(keys.kek, keys.older));
  if (!opened.ok) throw new Error(opened.findings[0]?.message);
  return { certificate: row.pem, privateKey: opened.value.reveal() };
};
