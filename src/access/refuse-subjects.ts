import { Inject, Injectable } from '@nestjs/common';
import { AuditStore } from '../audit/audit.store.ts';
import type { Actor } from '../kernel/actor.ts';
import { Clock } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { randomUUIDv7 } from '../platform/crypto/random.ts';
import { retryIfDuplicate } from '../platform/database/constraint.ts';
import { Database, type Transaction } from '../platform/database/database.ts';
import type { Caller } from '../kernel/caller.ts';
import { requireMatch, requireWritten } from '../kernel/expected-version.ts';
import { conflict, notFound } from '../kernel/refusal.ts';
import { idOfPerson } from './oidc-tokens.ts';
import type { RefusedSubject } from './refused-subject.entity.ts';
import { RefusedSubjectsStore } from './refused-subjects.store.ts';
import { RevocationHooks } from './revocation-hooks.ts';
import { TokensStore } from './tokens.store.ts';

type NewRefusal = Pick<RefusedSubject, 'subject' | 'reason'>;

/** Blocks single users of the identity provider, and unblocks them. */
@Injectable()
export class RefuseSubjects {
  constructor(
    private readonly database: Database,
    private readonly refusedSubjects: RefusedSubjectsStore,
    private readonly tokens: TokensStore,
    private readonly hooks: RevocationHooks,
    private readonly audit: AuditStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {}

  /**
   * All their tokens are refused from the next request on, including future ones. For a user who is already blocked nothing changes, and
   * the first reason is kept.
   * @throws a problem: 409 `oidc_not_configured`; 409 `last_admin` for blocking oneself while there is no admin token
   */
  async refuse(caller: Caller, asked: NewRefusal): Promise<RefusedSubject> {
    return retryIfDuplicate(() => this.attempt(caller, asked));
  }

  /** @throws a problem: 404, 412 and 428 as for every DELETE */
  async takeBack({ actor }: Caller, id: string, ifMatch: string | undefined): Promise<void> {
    await this.database.write(async (tx) => {
      const refused = await this.refusedSubjects.find(tx, id);
      if (!refused) throw notFound('refused subject');
      requireMatch(ifMatch, refused.version);
      requireWritten(await this.refusedSubjects.delete(tx, id));
      await this.audit.record(tx, actor, null, { kind: 'subject.admitted', data: auditData(refused) });
    });
  }

  /** The writing part of `refuse`. */
  async block(tx: Transaction, actor: Actor, refused: RefusedSubject): Promise<RefusedSubject> {
    const before = await this.refusedSubjects.ofToken(tx, refused.tokenId);
    if (before) return before;
    await this.refusedSubjects.insert(tx, refused);
    await this.audit.record(tx, actor, null, { kind: 'subject.refused', data: auditData(refused) });
    await this.hooks.run(tx, actor, refused.tokenId);
    return refused;
  }

  private async attempt({ actor, tokenId: ownId }: Caller, { subject, reason }: NewRefusal): Promise<RefusedSubject> {
    const issuer = this.config.oidc?.issuer;
    if (issuer === undefined) throw conflict('oidc_not_configured');
    const tokenId = idOfPerson({ issuer, subject });
    if (tokenId === ownId && !(await this.tokens.hasAdmin(this.database.read, this.clock.now())))
      throw conflict('last_admin');
    const refused = { id: randomUUIDv7(), tokenId, issuer, subject, reason, version: 1, createdAt: this.clock.now() };
    return this.database.write((tx) => this.block(tx, actor, refused));
  }
}

const auditData = ({ tokenId, issuer, subject, reason }: RefusedSubject) => ({ tokenId, issuer, subject, reason });
