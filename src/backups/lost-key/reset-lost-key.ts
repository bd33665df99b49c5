import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { MIGRATIONS } from '../../../migrations/migrations.ts';
import type { Clock } from '../../kernel/time.ts';
import { makeKekFile, readKekFile, type KekFile } from '../../platform/config/kek-file.ts';
import { Keyring, seal } from '../../platform/crypto/sealing.ts';
import type { Database, Transaction } from '../../platform/database/database.ts';
import { openDatabase, type DatabaseOptions } from '../../platform/database/open-database.ts';
import { sqliteFileIn } from '../../platform/database/sqlite-file.ts';
import { giveToService } from '../../platform/files/give-to-service.ts';
import { writeBackup, type DatabasePlace } from '../make-backup.ts';
import { backupName } from '../stored-backups.ts';
import { requireStopped } from '../stopped-service.ts';
import { LostSecretsStore, type LostSecrets } from './lost-secrets.store.ts';
import { DeliveriesStore } from '../../delivery/deliveries.store.ts';
import { WebhookSecrets } from '../../delivery/webhook-secrets.ts';
import { WebhooksStore } from '../../delivery/webhooks.store.ts';
import { AuditTreeStore } from '../../audit/audit-tree.store.ts';
import { AuditStore } from '../../audit/audit.store.ts';
import { CheckpointsStore } from '../../audit/checkpoints.store.ts';
import { generateLogKey, verifierOf } from '../../audit/log-key.ts';
import { isSignedBy, readCheckpoint, signedNote, vkeyText } from '../../audit/rules/signed-note.ts';
import { HostsStore } from '../../inventory/hosts/hosts.store.ts';
import { sealedKeyPlace } from '../../inventory/hosts/reach-hosts.ts';
import { commentFor } from '../../inventory/hosts/rules/default-credential.ts';
import { THE_SERVICE } from '../../kernel/actor.ts';
import { error } from '../../kernel/finding.ts';
import { EVERYTHING } from '../../kernel/scope.ts';
import { signEd25519, verifyEd25519 } from '../../platform/crypto/ed25519.ts';
import { randomWebhookSecret } from '../../platform/crypto/random.ts';
import { generateSshKey } from '../../platform/crypto/ssh-keys.ts';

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

/** The verifier keys of the audit log, before and after. */
interface LogKeys {
  readonly formerKey: string;
  readonly key: string;
}

/** Replaces each secret that cannot be opened by a new one, or removes it. It changes no host. */
class ReplaceSecrets {
  private readonly store = new LostSecretsStore();
  private readonly hosts = new HostsStore();
  private readonly webhooks = new WebhooksStore();
  private readonly deliveries = new DeliveriesStore();
  private readonly checkpoints = new CheckpointsStore();
  private readonly audit: AuditStore;

  constructor(
    private readonly keyring: Keyring,
    private readonly clock: Clock,
  ) {
    this.audit = new AuditStore(clock, new AuditTreeStore());
  }

  /** @returns null if the key of the audit log was not lost */
  async run(tx: Transaction, lost: LostSecrets): Promise<LogKeys | null> {
    for (const id of lost.get('ssh_credentials') ?? []) await this.replaceSshKey(tx, id);
    for (const id of lost.get('certificate_authorities') ?? []) await this.store.dropCaKey(tx, id, this.clock.now());
    for (const id of lost.get('webhooks') ?? []) await this.disableWebhook(tx, id);
    await this.store.dropTunnelKeys(tx, lost.get('tunnel_keys') ?? []);
    if (lost.has('idempotent_answers')) await this.store.dropAnswers(tx);
    const logKeys = lost.has('audit_log_key') ? await this.replaceLogKey(tx) : null;
    const [left] = (await this.store.find(tx, this.keyring)).keys();
    if (left !== undefined) throw new Error(`the secrets in the table ${left} cannot be replaced`);
    const counts = Object.fromEntries([...lost].map(([table, ids]) => [table, ids.length]));
    const data = { keyId: this.keyring.current.id, lost: counts, ...logKeys };
    await this.audit.record(tx, THE_SERVICE, null, { kind: 'sealing.key-lost', data });
    return logKeys;
  }

  private async replaceSshKey(tx: Transaction, id: string): Promise<void> {
    const before = await this.hosts.holdCredential(tx, EVERYTHING, id);
    if (!before) return;
    const { privateKey, publicKey, fingerprint } = await generateSshKey(commentFor(id));
    const sealedPrivateKey = seal(privateKey, sealedKeyPlace(id), this.keyring);
    const change = { sealedPrivateKey, publicKey, fingerprint, rotation: null, sealedOtherKey: null };
    const { customerId, name, user } = await this.hosts.changeCredential(tx, before, change);
    const data = { credentialId: id, name, user, fingerprint, otherFingerprint: before.fingerprint };
    await this.audit.record(tx, THE_SERVICE, customerId, { kind: 'ssh-credential.changed', data });
  }

  /** It stays on the list, so that its owner sees what has to be set up again. */
  private async disableWebhook(tx: Transaction, id: string): Promise<void> {
    const before = await this.webhooks.find(tx, EVERYTHING, id);
    if (!before) return;
    const now = this.clock.now();
    const after = {
      ...before,
      ...new WebhookSecrets(this.keyring, this.clock).first(id, randomWebhookSecret()),
      sealedUrl: null,
      sealedCredential: null,
      state: 'disabled' as const,
      disabledBy: error('webhook_url_lost', before.name),
      version: before.version + 1,
      updatedAt: now,
    };
    await this.webhooks.update(tx, after, before.version);
    await this.deliveries.cancelPending(tx, id, now);
  }

  /** The new key signs only what the former one has signed, so a log that was tampered with still shows it. */
  private async replaceLogKey(tx: Transaction): Promise<LogKeys | null> {
    const before = await this.checkpoints.findKey(tx);
    if (!before) return null;
    const { row, privateKeyPem } = generateLogKey(before.origin, this.keyring, this.clock.now());
    const formerKey = verifierOf(before);
    const key = verifierOf(row);
    await this.store.replaceLogKey(tx, row);
    for (const { id, text } of await this.checkpoints.between(tx, 0, Number.MAX_SAFE_INTEGER)) {
      const checkpoint = readCheckpoint(text);
      if (!checkpoint || !isSignedBy(checkpoint, formerKey, verifyEd25519)) continue;
      const signature = signEd25519(privateKeyPem, Buffer.from(checkpoint.body));
      await this.store.replaceCheckpointText(tx, id, signedNote(checkpoint.body, key, signature));
    }
    return { formerKey: vkeyText(formerKey), key: vkeyText(key) };
  }
}
