import { Injectable } from '@nestjs/common';
import { LessThan } from 'typeorm';
import { hasElapsed } from '../kernel/clock-change.ts';
import { DAY_MS, MINUTE_MS, plus, type Instant } from '../kernel/time.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import type { Transaction } from '../platform/database/database.ts';
import { insertRows } from '../platform/database/rows.ts';
import { IdempotentAnswer } from './idempotency.entity.ts';

/** A request that is repeated later than this runs again. */
const KEPT_MS = DAY_MS;
/** After this, a request without an answer counts as lost with its process. No handler runs this long. */
const LOST_AFTER_MS = MINUTE_MS;

/** A request as it is stored. */
export interface KeyedRequest {
  readonly tokenId: string;
  readonly key: string;
  readonly requestHash: string;
}

/** The right to run the request and to store its answer. After a minute without an answer, another attempt can take it over. */
export interface Claim extends KeyedRequest {
  readonly claimedAt: Instant;
  /** The id of the resource that the request creates: the same in each attempt, to find what a lost one created. */
  readonly newResourceId: string;
}

export type ClaimOutcome =
  | { readonly kind: 'granted'; readonly claim: Claim }
  | { readonly kind: 'answered'; readonly sealedAnswer: string }
  | { readonly kind: 'running' }
  | { readonly kind: 'other-request' };

@Injectable()
export class IdempotencyStore {
  /** Claims the key if it is free. Also deletes expired answers. */
  async claim(tx: Transaction, request: KeyedRequest, now: Instant): Promise<ClaimOutcome> {
    await tx.manager.delete(IdempotentAnswer, { createdAt: LessThan(plus(now, -KEPT_MS)) });
    const known = await tx.manager.findOneBy(IdempotentAnswer, placeOf(request));
    if (!known) return this.take(tx, request, now);
    if (known.requestHash !== request.requestHash) return { kind: 'other-request' };
    if (known.sealedAnswer !== null) return { kind: 'answered', sealedAnswer: known.sealedAnswer };
    return hasElapsed(known.createdAt, LOST_AFTER_MS, now)
      ? this.takeOver(tx, known, request, now)
      : { kind: 'running' };
  }

  /** Stores the answer, unless another attempt has taken over the claim. */
  async remember(tx: Transaction, claim: Claim, status: number, sealedAnswer: string): Promise<void> {
    await tx.manager.update(IdempotentAnswer, rowOf(claim), { status, sealedAnswer });
  }

  /** Frees the key, so that the same request can run again. */
  async release(tx: Transaction, claim: Claim): Promise<void> {
    await tx.manager.delete(IdempotentAnswer, rowOf(claim));
  }

  private async take(tx: Transaction, request: KeyedRequest, now: Instant): Promise<ClaimOutcome> {
    const { requestHash } = request;
    const newResourceId = randomUUIDv7();
    await insertRows(tx, IdempotentAnswer, {
      ...placeOf(request),
      requestHash,
      newResourceId,
      status: null,
      sealedAnswer: null,
      createdAt: now,
    });
    return { kind: 'granted', claim: { ...request, claimedAt: now, newResourceId } };
  }

  private async takeOver(
    tx: Transaction,
    lost: IdempotentAnswer,
    request: KeyedRequest,
    now: Instant,
  ): Promise<ClaimOutcome> {
    const theLost = { ...placeOf(request), createdAt: lost.createdAt };
    const { affected } = await tx.manager.update(IdempotentAnswer, theLost, { createdAt: now });
    return affected === 1
      ? { kind: 'granted', claim: { ...request, claimedAt: now, newResourceId: lost.newResourceId } }
      : { kind: 'running' };
  }
}

const placeOf = ({ tokenId, key }: KeyedRequest) => ({ tokenId, idempotencyKey: key });
const rowOf = (claim: Claim) => ({ ...placeOf(claim), createdAt: claim.claimedAt });
