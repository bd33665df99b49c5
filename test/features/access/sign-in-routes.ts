import { anybody, open, type Row } from './route-row.ts';

/** The rows of `route-table.ts` for signing in and out. */
export const SIGN_IN_ROUTES: Readonly<Record<string, Row>> = {
  'get /v1/sign-in': open('/v1/sign-in'),
  'post /session': anybody('/session', { own: 204 }),
  'post /session/links': anybody('/session/links'),
  // The matrix sends no Origin. sessions.spec.ts uses real links.
  'post /session/by-link': open('/session/by-link', { body: () => ({ code: 'unknown' }), own: 403 }),
  'delete /session': open('/session', { own: 204 }),
  'get /v1/me': anybody('/v1/me'),
};
