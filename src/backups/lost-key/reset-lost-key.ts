import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import type { Clock } from '../../kernel/time.ts';
import { makeKekFile, readKekFile, type KekFile } from '../../platform/config/kek-file.ts';
import { Keyring } from '../../platform/crypto/sealing.ts';
import type { Database } from '../../platform/database/database.ts';
import { openDatabase, type DatabaseOptions } from '../../platform/database/open-database.ts';
import { sqliteFileIn } from '../../platform/database/sqlite-file.ts';
import { giveToService } from '../../platform/files/give-to-service.ts';
import { writeBackup, type DatabasePlace } from '../make-backup.ts';
import { backupName } from '../stored-backups.ts';
import { requireStopped } from '../stopped-service.ts';
import { LostSecretsStore, type LostSecrets } from './lost-secrets.store.ts';
import { ReplaceSecrets } from './replace-secrets.ts';

type Service = DatabasePlace & Pick<DatabaseOptions, 'entities'>;

/** By table: what a person loses there, and what follows from it. */
const LOSSES: Readonly<Record<string, (count: number) => string>> = {
  ssh_credentials: (count) => `SSH keys (${count}): Umpire gets new ones, which you then put on the hosts.`,
  certificate_authorities: (count) => `CA keys (${count}): certificates keep working, and each qnetd needs a new CA.`,
  webhooks: (count) => `Webhooks (${count}): they are disabled, and get no alerts until you add them again.`,
  tunnel_keys: () => 'The keys of the tunnel server: each node with a tunnel has to run a new invitation command.',
  audit_log_key: () => 'The key that signs the audit log: it gets a new one, and keeps all its entries.',
};

const keyringOf = ({ kek, older }: KekFile): Keyring => new Keyring(kek, older);

/** @throws if the service is running, or nothing is lost */
const withLosses = async (
  service: Service,
  clock: Clock,
  work: (lost: LostSecrets, database: Database) => string[] | Promise<string[]>,
): Promise<string[]> => {
  const { dataDirectory, databaseUrl: url, kekFile, entities } = service;
  if (url === null && !existsSync(sqliteFileIn(dataDirectory)))
    throw new Error(`there is no database in ${dataDirectory}. Run "umpire restore --without-key FILE" first`);
  await using after = await requireStopped(service, clock.now());
  const database = await openDatabase({ url, dataDirectory, entities, migrations: MIGRATIONS });
  after.defer(() => database.close());
  const file = readKekFile(kekFile);
  const lost = await new LostSecretsStore().find(database.read, file && keyringOf(file));
  if (lost.size === 0) throw new Error(`${kekFile} opens every secret, so nothing is lost`);
  return await work(lost, database);
};

/** What `resetLostKey` would do, in sentences. */
export const listLosses = (service: Service, clock: Clock): Promise<string[]> =>
  withLosses(service, clock, (lost) => [
    `${service.kekFile} ${existsSync(service.kekFile) ? 'lacks a key' : 'is missing'}. Without it, these are lost:`,
    ...Object.entries(LOSSES).flatMap(([table, say]) =>
      lost.has(table) ? `  ${say(lost.get(table)?.length ?? 0)}` : [],
    ),
    'Records, history and tokens are kept. No host is changed, and the votes continue.',
  ]);

/** Lets a service start again whose key file is lost. A key file that exists is kept, with all that it opens. */
export const resetLostKey = (service: Service, clock: Clock): Promise<string[]> =>
  withLosses(service, clock, async (lost, database) => {
    const { dataDirectory, kekFile } = service;
    const previous = join(dataDirectory, `before-reset-${backupName(clock.now())}`);
    await writeBackup(service, previous);
    const replace = new ReplaceSecrets(keyringOf(readKekFile(kekFile) ?? (await createKey(service))), clock);
    const logKeys = await database.write((tx) => replace.run(tx, lost));
    return [
      `previous database, in case the key turns up: ${previous}`,
      ...(logKeys ? [`former key of the audit log, for the checkpoints that you have kept: ${logKeys.formerKey}`] : []),
      `The secrets are now encrypted with ${kekFile}. Keep a copy of that file somewhere else.`,
      'Next: start Umpire, and run "umpire lost-key authorize".',
    ];
  });

const createKey = async ({ dataDirectory, kekFile }: Service): Promise<KekFile> => {
  const file = makeKekFile(kekFile);
  await giveToService(kekFile, dataDirectory);
  return file;
};
