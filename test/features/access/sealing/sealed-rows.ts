import { randomUUID } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { Authorities } from '../../../../src/certificates/authorities.ts';
import { CertificateAuthority } from '../../../../src/certificates/certificate.entity.ts';
import { theJob } from '../../../../src/kernel/actor.ts';
import { TunnelKeys } from '../../../../src/inventory/tunnels/tunnel-keys.ts';
import { Keyring, loadKek, unseal, type Kek, type SealedField } from '../../../../src/platform/crypto/sealing.ts';
import { randomKek, randomUUIDv7 } from '../../../../src/platform/crypto/random.ts';
import { SealedStore } from '../../../../src/access/sealing/sealed.store.ts';
import { must } from '../../../unit/certificates/x509/authority.ts';
import type { TestApp } from '../../app.ts';

export interface TestKek {
  readonly kek: Kek;
  readonly line: string;
}

export const freshKek = (): TestKek => {
  const text = randomKek();
  return { kek: must(loadKek(text)), line: `${text.reveal()}\n` };
};

/** Writes these keys to the service's key file. The first one seals. */
export const putKeys = (app: TestApp, ...keys: readonly { readonly line: string }[]): void =>
  writeFileSync(app.config.kekFile, keys.map(({ line }) => line).join(''), { mode: 0o600 });

/** Fills every sealed column, over the API where there is a route. */
export const fillSealedColumns = async (app: TestApp): Promise<void> => {
  const credential = { name: randomUUID(), user: 'root', generate: true };
  const { body } = await app.admin
    .post('/v1/ssh-credentials')
    .set('Idempotency-Key', randomUUIDv7())
    .send(credential)
    .expect(201);
  // A host that cannot be reached keeps the rotation from ending.
  await app.admin
    .post('/v1/arbiters')
    .send({ name: body.id, address: `${body.id}.example`, credentialId: body.id })
    .expect(201);
  await app.admin.post(`/v1/ssh-credentials/${body.id}/rotation`).expect(202);
  const webhook = await app.admin
    .post('/v1/webhooks')
    .send({ name: body.id, url: 'http://127.0.0.1:65000/hook', credential: 'Bearer of-a-receiver' })
    .expect(201);
  const { id } = webhook.body as { id: string };
  await app.admin.post(`/v1/webhooks/${id}/rotate-secret`).set('If-Match', '*').send({ overlapHours: 24 }).expect(200);
  await app.umpire.app.get(Authorities).ensure(randomUUIDv7(), theJob(randomUUIDv7()));
  await app.umpire.app.get(TunnelKeys).get('first');
};

export interface Standing {
  readonly column: string;
  readonly sealed: string;
  readonly place: SealedField;
}

/** Every sealed text in the database. */
export const sealedTexts = async ({ database }: TestApp): Promise<readonly Standing[]> => {
  const store = new SealedStore();
  const found: Standing[] = [];
  for (const column of store.columns(database.read)) {
    const everything = { skipped: 0, limit: 100_000 };
    for (const { sealed, place } of await store.notSealedWith(database.read, column, 'none', everything))
      found.push({ column: `${column.table}.${column.column}`, sealed, place });
  }
  return found;
};

/** Those that this key alone does not open. */
export const closedTo = async (app: TestApp, kek: Kek): Promise<readonly Standing[]> =>
  (await sealedTexts(app)).filter(({ sealed, place }) => !unseal(sealed, place, new Keyring(kek)).ok);

export const authoritiesOf = ({ database }: TestApp): Promise<CertificateAuthority[]> =>
  database.read.manager.find(CertificateAuthority);
