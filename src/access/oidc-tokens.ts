import { Inject, Injectable, Logger } from '@nestjs/common';
import { grantedBy } from '../kernel/group-mapping.ts';
import { nameWithSubject, type Person } from '../kernel/actor.ts';
import { Clock, type Instant } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { looksLikeJwt } from '../platform/config/oidc-config.ts';
import { sha256 } from '../platform/crypto/digest.ts';
import { Database } from '../platform/database/database.ts';
import { EVERYTHING, onlyCustomer } from '../kernel/scope.ts';
import type { Identity } from '../kernel/caller.ts';
import { forbidden, unauthenticated, unavailable } from '../kernel/refusal.ts';
import type { CodeFlow, Redeemed } from '../platform/oidc/code-flow.ts';
import { OidcVerifier, type VerifiedToken } from '../platform/oidc/oidc-verifier.ts';
import { RefusedSubjectsStore } from './refused-subjects.store.ts';
import { plainGroup } from '../platform/oidc/dialects.ts';

const RETRY_SECONDS = 10;

export type ProvenPerson = Person & { readonly groups: unknown; readonly expiresAt: Instant };

/**
 * Tokens from the MSP's identity provider. A user's groups determine their permissions. Refused users are looked up for each request, so
 * a refusal takes effect at once in every process.
 */
@Injectable()
export class OidcTokens {
  private readonly log = new Logger('access');
  private readonly verifier: OidcVerifier | null;

  constructor(
    private readonly database: Database,
    private readonly refusedSubjects: RefusedSubjectsStore,
    @Inject(CONFIG) private readonly config: Config,
    private readonly clock: Clock,
  ) {
    this.verifier = config.oidc && new OidcVerifier(config.oidc, clock);
  }

  /** null without a provider. */
  get codeFlow(): CodeFlow | null {
    return this.verifier?.codeFlow ?? null;
  }

  takes(shown: string): boolean {
    return this.verifier !== null && looksLikeJwt(shown);
  }

  /**
   * @throws a problem: 401 `token_invalid`, `token_expired`; 403 `subject_refused`, `oidc_no_group`, `oidc_too_many_groups`, `oidc_ambiguous`; 503
   * `oidc_unavailable` while the issuer's keys cannot be read
   */
  async identify(shown: string): Promise<Identity> {
    return this.admit(await this.verify(shown));
  }

  /** @param nonce for the ID token of a sign-in */
  async verify(shown: string, nonce?: string): Promise<ProvenPerson> {
    const { verifier, config } = this;
    if (verifier === null || config.oidc === null) throw unauthenticated('token_invalid', { reason: 'unknown' });
    const verified = await verifier.verify(shown, nonce);
    if (verified.kind !== 'good') throw this.refusalOf(verified);
    const { subject, userName, groups, expiresAt } = verified;
    return { issuer: config.oidc.issuer, subject, userName, groups, expiresAt };
  }

  /** The person who has just signed in at the provider. */
  async signedIn({ idToken, accessToken }: Redeemed, nonce: string): Promise<ProvenPerson> {
    const person = await this.verify(idToken, nonce);
    if ([person.groups].flat().length > 0) return person;
    return { ...person, groups: await this.codeFlow?.groupsOf(person.subject, accessToken) };
  }

  /** The rights that a person has now. */
  async admit({ issuer, subject, userName, groups, expiresAt }: ProvenPerson): Promise<Identity> {
    const mapping = this.config.oidc?.issuer === issuer ? this.config.oidc.mapping : [];
    const id = idOfPerson({ issuer, subject });
    const who = { tokenId: null, customerId: null, name: nameWithSubject(subject, userName) };
    if (await this.isRefused(id)) throw forbidden('subject_refused').of(who);
    const granted = grantedBy(groups, mapping, (group) => plainGroup(group, issuer));
    if (!granted.ok) throw forbidden(granted.findings).of(who);
    const { scopes, customerId } = granted.value;
    return {
      id,
      bearer: { id, lineage: [] },
      scopes,
      expiresAt,
      person: { issuer, subject, ...(userName !== undefined && { userName }) },
      scope: customerId === null ? EVERYTHING : onlyCustomer(customerId),
      isStillValid: async () => expiresAt > this.clock.now() && !(await this.isRefused(id)),
    };
  }

  private isRefused(id: string): Promise<boolean> {
    return this.refusedSubjects.has(this.database.read, id);
  }

  private refusalOf({ kind, why }: Exclude<VerifiedToken, { kind: 'good' }>) {
    if (kind === 'overage') return forbidden('oidc_too_many_groups');
    if (kind === 'expired') return unauthenticated('token_expired');
    if (kind === 'bad') return unauthenticated('token_invalid', { flaw: why });
    this.log.warn(`tokens of the identity provider cannot be checked: ${why}`);
    return unavailable('oidc_unavailable', RETRY_SECONDS);
  }
}

/** The same id for all tokens of one person: a UUID of version 8 (RFC 9562, section 5.8), which no token issued here has. */
export const idOfPerson = ({ issuer, subject }: Person): string => {
  const hex = sha256(JSON.stringify([issuer, subject]));
  return [hex.slice(0, 8), hex.slice(8, 12), `8${hex.slice(13, 16)}`, `8${hex.slice(17, 20)}`, hex.slice(20, 32)].join(
    '-',
  );
};
