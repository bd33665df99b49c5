import { errors, jwtVerify, type JWTPayload } from 'jose';
import { asDate, DAY_MS, instant, SECOND_MS, type Clock, type Instant } from '../../kernel/time.ts';
import { TOKEN_ALGORITHMS } from '../../kernel/token-algorithms.ts';
import type { OidcConfig } from '../config/oidc-config.ts';
import { IssuerUnavailable } from './ask-provider.ts';
import { CodeFlow } from './code-flow.ts';
import { IssuerKeys } from './issuer-keys.ts';
import { claimsIn, groupsIn, hasTooManyGroups, isMeantFor, spellingsOf, userNameIn } from './dialects.ts';
import { EntraGroups } from './entra-groups.ts';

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
