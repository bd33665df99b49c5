import type { JWTPayload } from 'jose';

/* Where identity providers differ from each other. */

const GOOGLE = 'https://accounts.google.com';

/** Google also writes its issuer without the scheme. */
export const spellingsOf = (issuer: string): string[] =>
  issuer === GOOGLE ? [issuer, 'accounts.google.com'] : [issuer];

/** Google has no groups in its tokens, so the Workspace domain and the address stand in. */
export const usualGroupsClaim = (issuer: string): string => {
  if (issuer === GOOGLE) return 'hd,email';
  return /^https:\/\/(issuer-)?cognito-idp\./.test(issuer) ? 'cognito:groups' : 'groups';
};

export const claimsIn = (setting: string): string[] => setting.split(',').map((claim) => claim.trim());

/** Authentik sends the groups with `profile`, and Entra ID the id by which they can be looked up. */
export const requiredScopes = (groupsClaim: string): string[] => {
  const needsAddress = claimsIn(groupsClaim).some((claim) => claim === 'email' || claim === 'hd');
  return ['openid', 'profile', ...(needsAddress ? ['email'] : [])];
};

/** Cognito's access tokens have no audience, and name the client instead. */
export const isMeantFor = ({ aud, token_use: use, client_id: client }: JWTPayload, audience: string): boolean =>
  aud === undefined ? use === 'access' && client === audience : [aud].flat().includes(audience);

/** Entra ID leaves out the groups of somebody who has more than 200. */
export const hasTooManyGroups = (payload: JWTPayload): boolean =>
  payload['groups'] === undefined &&
  (payload['hasgroups'] === true || valueAt(payload, '_claim_names.groups') !== undefined);

export const GROUP_ID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/i;

/** A name with dots is a claim of its own if there is one (Auth0), and otherwise a path (`realm_access.roles`). */
const valueAt = (payload: JWTPayload, name: string): unknown =>
  payload[name] ??
  name.split('.').reduce<unknown>((inner, part) => (inner as JWTPayload | null | undefined)?.[part], payload);

/** Where people can enter any address, it counts only once they have proven it. */
const isUnproven = (payload: JWTPayload, claim: string): boolean =>
  claim === 'email' && [false, 'false'].includes(payload['email_verified'] as string);

/** The values of these claims, each of which may be a list of names or one name. */
export const groupsIn = (payload: JWTPayload, setting: string): string[] =>
  claimsIn(setting)
    .filter((claim) => !isUnproven(payload, claim))
    .flatMap((claim) => valueAt(payload, claim))
    .filter((group) => typeof group === 'string');

/** Google has only the address, and Cognito its own claim. */
const NAME_CLAIMS = ['preferred_username', 'email', 'cognito:username', 'name'];
/** Without brackets and invisible characters, so that it cannot pass for a name with its subject or for the admin token's holder. */
const PLAIN_NAME = /^[\p{L}\p{N}_][\p{L}\p{M}\p{N}_.,@+'’\\ -]{0,127}$/u;

/** At most providers the subject is an opaque id. @returns undefined if the token has no better name */
export const userNameIn = (payload: JWTPayload): string | undefined => {
  const name = NAME_CLAIMS.filter((claim) => !isUnproven(payload, claim))
    .map((claim) => payload[claim])
    .find((value): value is string => typeof value === 'string' && PLAIN_NAME.test(value));
  return name === payload.sub ? undefined : name;
};

/** Keycloak writes a group at the top as the path `/noc`. Ids and addresses are the same in any letter case. */
export const plainGroup = (group: string, issuer: string): string => {
  if (GROUP_ID.test(group) || (issuer === GOOGLE && /^[!-~]+$/.test(group))) return group.toLowerCase();
  return issuer.includes('/realms/') ? group.replace(/^\/(?=[^/]+$)/, '') : group;
};
