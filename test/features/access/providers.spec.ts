/** @module-tag thorough */
import { writeFileSync } from 'node:fs';
import { randomUUID } from 'node:crypto';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { rm } from 'node:fs/promises';
import { SignJWT, type JWTPayload } from 'jose';
import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { readOidc } from '../../../src/platform/config/oidc-config.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { startApp } from '../app.ts';
import { TestIssuer } from './issuer.ts';

/* Tokens shaped as each provider's documentation shows them (docs/how-to/people.md has the links). No request leaves this process. */

const NOC = '93e8f556-8661-4955-87b6-890bc043c30f';
const OID = '00aa00aa-bb11-cc22-dd33-44ee44ee44ee';
const ENTRA = 'https://login.microsoftonline.com/aaaabbbb-0000-cccc-1111-dddd2222eeee/v2.0';
const GOOGLE = 'https://accounts.google.com';
const COGNITO = 'https://cognito-idp.eu-central-1.amazonaws.com/eu-central-1_example';
const KEYCLOAK = 'https://id.msp.example/realms/msp';
const key = await TestIssuer.key('RS256');

interface Provider {
  readonly issuer: string;
  readonly mapped: string;
  readonly claims: JWTPayload;
  readonly typ?: string;
  readonly groupsClaim?: string;
}

const entra = { aud: 'umpire', sub: 'AAAAAAAAAAAAAAAAAAAAAIkzqFVrSaSaFHy782bbtaQ', oid: OID, ver: '2.0' };
const google = {
  aud: 'umpire',
  sub: '10769150350006150715113082367',
  email: 'anna@msp.example',
  email_verified: 'true',
};
const cognito = { sub: OID, 'cognito:groups': ['noc'] };
const keycloak = { aud: ['umpire', 'account'], sub: OID, azp: 'umpire', typ: 'Bearer' };

const PROVIDERS = {
  'Entra ID, with groups as ids': {
    issuer: ENTRA,
    typ: 'JWT',
    mapped: NOC.toUpperCase(),
    claims: { ...entra, groups: [OID, NOC] },
  },
  'Entra ID, with roles': {
    issuer: ENTRA,
    typ: 'JWT',
    groupsClaim: 'roles',
    mapped: 'noc',
    claims: { ...entra, roles: ['noc'] },
  },
  'Google, by domain': { issuer: GOOGLE, typ: 'JWT', mapped: 'msp.example', claims: { ...google, hd: 'msp.example' } },
  'Google, by address': {
    issuer: GOOGLE,
    typ: 'JWT',
    mapped: 'Anna@msp.example',
    claims: { ...google, iss: 'accounts.google.com' },
  },
  Okta: {
    issuer: 'https://msp.okta.example/oauth2/default',
    mapped: 'noc',
    claims: {
      ver: 1,
      jti: 'AT.0mP4',
      aud: 'umpire',
      sub: 'anna@msp.example',
      cid: 'x',
      scp: ['openid'],
      groups: ['Everyone', 'noc'],
    },
  },
  'Cognito, an ID token': { issuer: COGNITO, mapped: 'noc', claims: { ...cognito, aud: 'umpire', token_use: 'id' } },
  'Cognito, with its updated issuer': {
    issuer: COGNITO.replace('//', '//issuer-'),
    mapped: 'noc',
    claims: { ...cognito, aud: 'umpire', token_use: 'id' },
  },
  'Cognito, an access token': {
    issuer: COGNITO,
    mapped: 'noc',
    claims: { ...cognito, client_id: 'umpire', token_use: 'access' },
  },
  'Keycloak, by name': { issuer: KEYCLOAK, typ: 'JWT', mapped: 'noc', claims: { ...keycloak, groups: ['/noc'] } },
  'Keycloak, by path': {
    issuer: KEYCLOAK,
    typ: 'JWT',
    mapped: '/msp/noc',
    claims: { ...keycloak, groups: ['/msp/noc'] },
  },
  'Keycloak, by role': {
    issuer: KEYCLOAK,
    typ: 'JWT',
    groupsClaim: 'groups, realm_access.roles',
    mapped: 'noc',
    claims: { ...keycloak, realm_access: { roles: ['noc'] } },
  },
  Authentik: {
    issuer: 'https://id.msp.example/application/o/umpire/',
    typ: 'JWT',
    mapped: 'noc',
    claims: { aud: 'umpire', sub: 'c0ffee'.repeat(10), email_verified: false, groups: ['authentik Admins', 'noc'] },
  },
  Dex: {
    issuer: 'https://dex.msp.example/dex',
    mapped: 'noc',
    claims: { aud: 'umpire', sub: 'CgcyMzQyNzQ5EgZnaXRodWI', at_hash: 'bi96gOXZShvlWYtal9Eqiw', groups: ['noc'] },
  },
} satisfies Record<string, Provider>;

/** The calls to Microsoft Graph, each with the ids that it asked for. */
let graphCalls: string[][] = [];

const graph = ({ body, headers }: RequestInit): Response => {
  const { groupIds } = JSON.parse(body as string) as { groupIds: string[] };
  graphCalls.push(groupIds);
  if (new Headers(headers).get('authorization') !== 'Bearer for-graph') return new Response('{}', { status: 401 });
  return groupIds.length > 20
    ? new Response('{}', { status: 400 })
    : Response.json({ value: groupIds.filter((id) => id === NOC) });
};

const appToken = ({ body }: RequestInit): Response => {
  const sent = body as URLSearchParams;
  return sent.get('client_secret') === 'right' && sent.get('scope') === 'https://graph.microsoft.com/.default'
    ? Response.json({ access_token: 'for-graph', token_type: 'Bearer', expires_in: 3599 })
    : Response.json({ error: 'invalid_client' }, { status: 401 });
};

const serviceFor = async (
  { issuer, mapped, typ, groupsClaim }: Provider,
  more: { mapping?: object[]; secret?: string } = {},
) => {
  const base = issuer.replace(/\/$/, '');
  const document = {
    issuer,
    jwks_uri: `${base}/keys`,
    token_endpoint: `${base}/token`,
    msgraph_host: 'graph.microsoft.com',
  };
  const routes: Record<string, (request: RequestInit) => Response> = {
    [`${base}/.well-known/openid-configuration`]: () => Response.json(document),
    [`${base}/keys`]: () => Response.json({ keys: [key.published] }),
    [`${base}/token`]: appToken,
    [`https://graph.microsoft.com/v1.0/users/${OID}/checkMemberGroups`]: graph,
  };
  vi.stubGlobal('fetch', (url: string, request: RequestInit) =>
    Promise.resolve(routes[url]?.(request) ?? Response.error()),
  );
  const file = join(tmpdir(), `umpire-groups-${randomUUID()}.json`);
  writeFileSync(file, JSON.stringify([...(more.mapping ?? []), { group: mapped, scopes: ['read'] }]));
  const read = readOidc({
    UMPIRE_OIDC_ISSUER: issuer,
    UMPIRE_OIDC_AUDIENCE: 'umpire',
    UMPIRE_OIDC_MAPPING_FILE: file,
    UMPIRE_OIDC_GROUPS_CLAIM: groupsClaim,
  });
  await rm(file);
  if (!read.ok || !read.oidc) throw new Error('the settings were refused');
  const app = await startApp({
    config: { oidc: { ...read.oidc, ...(more.secret && { clientSecret: new Secret(more.secret) }) } },
  });
  onTestFinished(() => app.close());
  return async (claims: JWTPayload) => {
    const iat = app.clock.now() / 1_000;
    const token = new SignJWT({ iss: issuer, iat, exp: iat + 3_600, ...claims }).setProtectedHeader({
      alg: 'RS256',
      kid: key.kid,
      typ,
    });
    const { status, body } = await app.as(await token.sign(key.privateKey)).get('/v1/customers');
    return { status, code: body.code, detail: body.detail };
  };
};

afterEach(() => {
  vi.unstubAllGlobals();
  graphCalls = [];
});

it.each(Object.entries(PROVIDERS))(
  'accepts a token of %s, unless it is meant for another client',
  async (_, provider: Provider) => {
    const ask = await serviceFor(provider);
    expect(await ask(provider.claims)).toMatchObject({ status: 200 });
    const other = 'aud' in provider.claims ? { aud: 'another' } : { client_id: 'another' };
    expect(await ask({ ...provider.claims, ...other })).toMatchObject({ status: 401 });
  },
);

it.each<[string, Provider, JWTPayload]>([
  ['a subgroup of the same name', PROVIDERS['Keycloak, by name'], { groups: ['/bakery/noc'] }],
  ['a path outside Keycloak', PROVIDERS.Dex, { groups: ['/noc'] }],
  ['an address that is not verified', PROVIDERS['Google, by address'], { email_verified: false }],
  ['a private account with an address of the domain', PROVIDERS['Google, by domain'], { hd: undefined }],
])('gives no access to %s', async (_, provider, claims) => {
  expect(await (await serviceFor(provider))({ ...provider.claims, ...claims })).toMatchObject({
    code: 'oidc_no_group',
  });
});

it.each([200, 900])('accepts a token that lists %i groups', async (length) => {
  const provider = PROVIDERS['Entra ID, with groups as ids'];
  const groups = [...Array.from({ length: length - 1 }, () => randomUUID()), NOC];
  expect(await (await serviceFor(provider))({ ...provider.claims, groups })).toMatchObject({ status: 200 });
});

it('says which groups arrived and which are mapped, without naming customers or people', async () => {
  const mapping = [
    { group: 'bakery', scopes: ['read'], customerId: NOC },
    { group: 'boss@msp.example', scopes: ['admin'] },
  ];
  const ask = await serviceFor(PROVIDERS.Dex, { mapping });
  expect((await ask({ ...PROVIDERS.Dex.claims, groups: ['NOC', 'sales'] })).detail).toContain(
    'Groups in your token: NOC, sales. Mapped groups: noc, and 2 not named here.',
  );
  expect((await ask({ ...PROVIDERS.Dex.claims, groups: undefined })).detail).toContain('Groups in your token: none.');
});

describe('somebody in more than 200 groups of Entra ID', () => {
  const provider = { ...PROVIDERS['Entra ID, with groups as ids'], mapped: NOC };
  const endpoint = `https://graph.windows.net/tenant/users/${OID}/getMemberObjects`;
  const claims = { ...entra, _claim_names: { groups: 'src1' }, _claim_sources: { src1: { endpoint } } };

  it('is looked up in Microsoft Graph, once', async () => {
    const mapping = Array.from({ length: 25 }, () => ({ group: randomUUID(), scopes: ['admin'] }));
    const ask = await serviceFor(provider, { mapping, secret: 'right' });
    expect([await ask(claims), await ask({ ...entra, hasgroups: true })]).toMatchObject([
      { status: 200 },
      { status: 200 },
    ]);
    expect(graphCalls.map(({ length }) => length)).toEqual([20, 6]);
  });

  it.each([
    [undefined, 403, 'oidc_too_many_groups'],
    ['wrong', 503, 'oidc_unavailable'],
  ])('is told the real cause if the secret is %s', async (secret, status, code) => {
    expect(await (await serviceFor(provider, { secret }))(claims)).toMatchObject({ status, code });
  });
});
