import type { JWTPayload } from 'jose';
import { MINUTE_MS } from '../../kernel/time.ts';
import { isTrustworthyUrl, type OidcConfig } from '../config/oidc-config.ts';
import type { Secret } from '../crypto/secret.ts';
import { AppToken } from './app-token.ts';
import { IssuerUnavailable, readJson } from './ask-provider.ts';
import { GROUP_ID, groupsIn } from './dialects.ts';
import type { IssuerKeys } from './issuer-keys.ts';

const IDS_PER_REQUEST = 20;
const KEPT_MS = 5 * MINUTE_MS;

/** Asks Microsoft Graph which of the mapped groups a person is in, if their token has no room for them. */
export class EntraGroups {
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
    const kept = this.known.get(oid) ?? { groups: this.ask(oid, clientSecret), until: now + KEPT_MS };
    this.known.set(oid, kept);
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
