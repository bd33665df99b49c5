import { Injectable } from '@nestjs/common';
import { succeed, type Result } from '../kernel/finding.ts';
import { Clock, HOUR_MS, plus } from '../kernel/time.ts';
import { Keyring, seal, unseal, type SealedField } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import type { Webhook, WebhookWithUrl } from './webhook.entity.ts';

type SecretColumns = Pick<Webhook, 'sealedSecret' | 'sealedOldSecret' | 'oldSecretUntil'>;

/** Encrypts the URLs, signing secrets and credentials of webhooks. */
@Injectable()
export class WebhookSecrets {
  constructor(
    private readonly keyring: Keyring,
    private readonly clock: Clock,
  ) {}

  first(id: string, secret: Secret): SecretColumns {
    return { sealedSecret: seal(secret, secretPlace(id), this.keyring), sealedOldSecret: null, oldSecretUntil: null };
  }

  /**
   * The previous secret keeps signing beside the new one for `overlapHours`.
   * @returns findings if the previous secret is needed and cannot be decrypted
   */
  replaced(webhook: Webhook, secret: Secret, overlapHours: number): Result<SecretColumns> {
    const { id } = webhook;
    if (overlapHours === 0) return succeed(this.first(id, secret));
    const before = unseal(webhook.sealedSecret, secretPlace(id), this.keyring);
    if (!before.ok) return before;
    return succeed({
      sealedSecret: seal(secret, secretPlace(id), this.keyring),
      sealedOldSecret: seal(before.value, oldSecretPlace(id), this.keyring),
      oldSecretUntil: plus(this.clock.now(), overlapHours * HOUR_MS),
    });
  }

  sealUrl(id: string, url: string): string {
    return seal(new Secret(url), urlPlace(id), this.keyring);
  }

  urlOf({ id, sealedUrl }: Webhook): Result<Secret> {
    return unseal(sealedUrl ?? '', urlPlace(id), this.keyring);
  }

  withUrl(webhook: Webhook): WebhookWithUrl {
    const url = this.urlOf(webhook);
    return { ...webhook, url: url.ok ? url.value.reveal() : '' };
  }

  /** For comparing: every change seals the credential anew, so the sealed texts cannot be compared. */
  withCredential(webhook: WebhookWithUrl): WebhookWithUrl & { credential: string | null } {
    const opened = this.credentialOf(webhook);
    return { ...webhook, credential: opened.ok ? (opened.value?.reveal() ?? null) : null };
  }

  sealCredential(id: string, credential: string | null): string | null {
    return credential === null ? null : seal(new Secret(credential), credentialPlace(id), this.keyring);
  }

  credentialOf({ id, sealedCredential }: Webhook): Result<Secret | null> {
    return sealedCredential === null ? succeed(null) : unseal(sealedCredential, credentialPlace(id), this.keyring);
  }

  /** The secrets that sign now, newest first. */
  signing({ id, sealedSecret, sealedOldSecret, oldSecretUntil }: Webhook): Result<readonly Secret[]> {
    const current = unseal(sealedSecret, secretPlace(id), this.keyring);
    if (!current.ok) return current;
    if (sealedOldSecret === null || oldSecretUntil === null || oldSecretUntil <= this.clock.now()) {
      return succeed([current.value]);
    }
    const old = unseal(sealedOldSecret, oldSecretPlace(id), this.keyring);
    return old.ok ? succeed([current.value, old.value]) : old;
  }
}

const urlPlace = (id: string): SealedField => ({ table: 'webhooks', column: 'sealed_url', id });
const secretPlace = (id: string): SealedField => ({ table: 'webhooks', column: 'sealed_secret', id });
const oldSecretPlace = (id: string): SealedField => ({ table: 'webhooks', column: 'sealed_old_secret', id });
const credentialPlace = (id: string): SealedField => ({ table: 'webhooks', column: 'sealed_credential', id });
