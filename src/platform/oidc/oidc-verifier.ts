import { errors, jwtVerify, type JWTPayload } from 'jose';
import { asDate, DAY_MS, instant, SECOND_MS, MINUTE_MS, type Clock, type Instant } from '../../kernel/time.ts';
import { TOKEN_ALGORITHMS } from '../../kernel/token-algorithms.ts';
import { isTrustworthyUrl, type OidcConfig } from '../config/oidc-config.ts';
import type { Secret } from '../crypto/secret.ts';
import { IssuerUnavailable, readJson } from './ask-provider.ts';
import { CodeFlow } from './code-flow.ts';
import { IssuerKeys } from './issuer-keys.ts';
import { claimsIn, groupsIn, hasTooManyGroups, isMeantFor, spellingsOf, userNameIn, GROUP_ID } from './dialects.ts';
import { AppToken } from './app-token.ts';

/** RFC 9068, section 2.1, and what most providers use; Okta, Cognito and Dex send no type. Logout tokens have another type, or the claim `events`. */
const TYPES = ['jwt', 'at+jwt', 'application/at+jwt'];
const TOLERANCE_SECONDS = 30;
/** The token lists a person's groups, so a long-lived one would grant access after they left a group. */
const LONGEST_MS = DAY_MS;
const MAX_CHARACTERS = 255;

export type VerifiedToken =
  | {
      readonly kind: 'good';
      readonly subject: string;
      readonly userName: string | undefined;
      readonly groups: readonly string[];
      readonly expiresAt: Instant;
    }
  | { readonly kind: 'bad' | 'expired' | 'unavailable' | 'overage'; readonly why: string };

const IDS_PER_REQUEST = 20;
const KEPT_MS = 5 * MINUTE_MS;

/** Asks Microsoft Graph which of the mapped groups a person is in, if their token has no room for them. */
class EntraGroups {
  private readonly known = new Map<string, { readonly groups: Promise<string[]>; readonly until: number }>();
  private token: AppToken | null = null;

  constructor(
    private readonly config: OidcConfig,
    private readonly issuer: IssuerKeys,
  ) {}

  /** @returns null if Umpire has no secret to ask with @throws IssuerUnavailable */
  async of({ oid }: JWTPayload): Promise<string[] | null> {
    const { clientSecret } = this.config;
    if (!clientSecret || typeof oid !== 'string' || !GROUP_ID.test(oid)) return null;
    const now = performance.now();
    for (const [person, { until }] of this.known) if (until <= now) this.known.delete(person);
    const kept = this.known.getOrInsertComputed(oid, () => ({
      groups: this.ask(oid, clientSecret),
      until: now + KEPT_MS,
    }));
    return kept.groups.catch((thrown: unknown) => {
      this.known.delete(oid);
      this.token?.forget();
      throw new IssuerUnavailable(`the groups could not be read from Microsoft Graph: ${(thrown as Error).message}`);
    });
  }

  /** The address of Graph comes from the discovery document, because the token may name the retired one. */
  private async ask(person: string, clientSecret: Secret): Promise<string[]> {
    const { issuer, audience, clientId = audience, mapping } = this.config;
    const { msgraph_host: host } = await this.issuer.document();
    const graph = typeof host === 'string' ? `${new URL(issuer).protocol}//${host}` : null;
    if (graph === null || !isTrustworthyUrl(graph)) throw new Error('the discovery document does not name it');
    const tokenUrl = await this.issuer.endpoint('token_endpoint');
    this.token ??= new AppToken({ tokenUrl, clientId, clientSecret }, `${graph}/.default`);
    const headers = {
      authorization: `Bearer ${(await this.token.get()).reveal()}`,
      'content-type': 'application/json',
    };
    const ids = [...new Set(mapping.map(({ group }) => group))].filter((group) => GROUP_ID.test(group));
    const groups: string[] = [];
    while (ids.length > 0) {
      const body = JSON.stringify({ groupIds: ids.splice(0, IDS_PER_REQUEST) });
      const answer = await readJson(`${graph}/v1.0/users/${person}/checkMemberGroups`, {
        method: 'POST',
        headers,
        body,
      });
      groups.push(...groupsIn(answer as JWTPayload, 'value'));
    }
    return groups;
  }
}

/** Accepts tokens of one issuer that are meant for this service. */
export class OidcVerifier {
  readonly codeFlow: CodeFlow;
  private readonly keys: IssuerKeys;
  private readonly entra: EntraGroups;

  constructor(
    private readonly config: OidcConfig,
    private readonly clock: Clock,
  ) {
    this.keys = new IssuerKeys(config.issuer);
    this.entra = new EntraGroups(config, this.keys);
    this.codeFlow = new CodeFlow(config, this.keys);
  }

  /** @param nonce for the ID token of a sign-in, which is addressed to the client */
  async verify(text: string, nonce?: string): Promise<VerifiedToken> {
    const { issuer, audience, deviceClient } = this.config;
    const { clientId } = this.codeFlow;
    // The command sends an ID token, which is addressed to its client.
    const audiences = nonce === undefined ? [audience, deviceClient?.id ?? clientId] : [clientId];
    try {
      const { payload, protectedHeader } = await jwtVerify(text, this.keys.find, {
        issuer: spellingsOf(issuer),
        algorithms: TOKEN_ALGORITHMS,
        clockTolerance: TOLERANCE_SECONDS,
        requiredClaims: ['exp', 'iat', 'sub'],
        currentDate: asDate(this.clock.now()),
      });
      if (!audiences.some((one) => isMeantFor(payload, one))) return bad('its claim "aud" is not accepted');
      if (!TYPES.includes(protectedHeader.typ?.toLowerCase() ?? 'jwt') || 'events' in payload)
        return bad('its type is not that of an access token');
      return nonce === undefined || payload['nonce'] === nonce
        ? await this.read(payload)
        : bad('it is from another sign-in');
    } catch (thrown) {
      return faultOf(thrown);
    }
  }

  private async read(payload: JWTPayload): Promise<VerifiedToken> {
    const { sub = '', exp = 0, iat = 0 } = payload;
    if (sub === '' || sub.length > MAX_CHARACTERS) return bad('its subject is empty or too long');
    if (iat * SECOND_MS > this.clock.now() + TOLERANCE_SECONDS * SECOND_MS) return bad('it was issued in the future');
    if ((exp - iat) * SECOND_MS > LONGEST_MS) return bad('it is valid for more than a day');
    const expiresAt = instant(Math.floor(exp * SECOND_MS));
    const { groupsClaim } = this.config;
    const leftOut =
      hasTooManyGroups(payload) && claimsIn(groupsClaim).includes('groups') ? await this.entra.of(payload) : [];
    const groups = [...groupsIn(payload, groupsClaim), ...(leftOut ?? [])];
    if (leftOut === null && groups.length === 0) return { kind: 'overage', why: 'it has no room for the groups' };
    return { kind: 'good', subject: sub, userName: userNameIn(payload), groups, expiresAt };
  }
}

const bad = (why: string): VerifiedToken => ({ kind: 'bad', why });

/** Names claims, never the token itself. */
const faultOf = (thrown: unknown): VerifiedToken => {
  if (thrown instanceof IssuerUnavailable) return { kind: 'unavailable', why: thrown.message };
  if (thrown instanceof errors.JWTExpired) return { kind: 'expired', why: 'it has expired' };
  if (thrown instanceof errors.JWKSTimeout) return { kind: 'unavailable', why: 'fetching its keys timed out' };
  if (thrown instanceof errors.JWKSInvalid) return { kind: 'unavailable', why: 'its keys cannot be read' };
  return bad(
    thrown instanceof errors.JWTClaimValidationFailed
      ? `its claim "${thrown.claim}" is not accepted`
      : 'its signature is invalid',
  );
};
