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
import type { Clock } from '../../kernel/time.ts';
import { signEd25519, verifyEd25519 } from '../../platform/crypto/ed25519.ts';
import { seal, type Keyring } from '../../platform/crypto/sealing.ts';
import { randomWebhookSecret } from '../../platform/crypto/random.ts';
import { generateSshKey } from '../../platform/crypto/ssh-keys.ts';
import type { Transaction } from '../../platform/database/database.ts';
import { LostSecretsStore, type LostSecrets } from './lost-secrets.store.ts';

/** The verifier keys of the audit log, before and after. */
export interface LogKeys {
  readonly formerKey: string;
  readonly key: string;
}

/** Replaces each secret that cannot be opened by a new one, or removes it. It changes no host. */
export class ReplaceSecrets {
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
