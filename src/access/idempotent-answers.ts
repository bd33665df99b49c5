import { Injectable } from '@nestjs/common';
import { Clock } from '../kernel/time.ts';
import { Keyring, seal, unseal } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { retryIfDuplicate } from '../platform/database/constraint.ts';
import { Database } from '../platform/database/database.ts';
import { conflict, unprocessable } from '../kernel/refusal.ts';
import { keyringOf, storedFormOf, type SentRequest } from './idempotency-key.ts';
import { IdempotencyStore, type Claim, type KeyedRequest } from './idempotency.store.ts';

export interface GivenAnswer {
  readonly status: number;
  /** `Content-Type`, `Location` and `ETag`, if the answer had them. */
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

/** Stores answers by token and Idempotency-Key. Only a request with that key can open one. */
@Injectable()
export class IdempotentAnswers {
  constructor(
    private readonly database: Database,
    private readonly store: IdempotencyStore,
    private readonly keyring: Keyring,
    private readonly clock: Clock,
  ) {}

  /**
   * @returns the right to run the request, or its earlier answer
   * @throws a problem: `idempotency_key_reused`, `request_in_progress`
   */
  async begin(sent: SentRequest): Promise<Claim | GivenAnswer> {
    const request = storedFormOf(sent);
    const now = this.clock.now();
    const outcome = await retryIfDuplicate(() => this.database.write((tx) => this.store.claim(tx, request, now)));
    switch (outcome.kind) {
      case 'granted':
        return outcome.claim;
      case 'answered':
        return this.open(sent, request, outcome.sealedAnswer);
      case 'running':
        throw conflict('request_in_progress');
      case 'other-request':
        throw unprocessable('idempotency_key_reused');
    }
  }

  async remember(sent: SentRequest, claim: Claim, answer: GivenAnswer): Promise<void> {
    const inner = seal(new Secret(JSON.stringify(answer)), placeOf(claim), keyringOf(sent));
    const sealed = seal(new Secret(inner), placeOf(claim), this.keyring);
    await this.database.write((tx) => this.store.remember(tx, claim, answer.status, sealed));
  }

  async release(claim: Claim): Promise<void> {
    await this.database.write((tx) => this.store.release(tx, claim));
  }

  private open(sent: SentRequest, request: KeyedRequest, sealedAnswer: string): GivenAnswer {
    const inner = unsealed(sealedAnswer, request, this.keyring);
    return JSON.parse(unsealed(inner, request, keyringOf(sent))) as GivenAnswer;
  }
}

const unsealed = (sealed: string, request: KeyedRequest, keyring: Keyring): string => {
  const opened = unseal(sealed, placeOf(request), keyring);
  if (!opened.ok) throw new Error(opened.findings[0]?.code);
  return opened.value.reveal();
};

const placeOf = ({ tokenId, key }: KeyedRequest) => ({
  table: 'idempotent_answers',
  column: 'sealed_answer',
  id: `${tokenId} ${key}`,
});
