import type { CookieOptions, Request } from 'express';
import { forbidden } from '../../kernel/refusal.ts';

export const SESSION_COOKIE = 'umpire_session';

/** Our cookies contain only characters that need no decoding. */
export const cookieIn = (request: Request, name: string): string | null =>
  new RegExp(String.raw`(?:^|; *)${name}=([\w-]+)(?:;|$)`).exec(request.header('cookie') ?? '')?.[1] ?? null;

/** Behind a proxy that is not listed as trusted, only the public address or the page itself reveals TLS. */
export const cookieOptions = (request: Request, publicUrl: string | null): CookieOptions => ({
  httpOnly: true,
  sameSite: 'strict',
  secure: request.secure || (request.header('origin') ?? publicUrl ?? '').startsWith('https:'),
});

/**
 * `SameSite` lets other ports and sibling domains send our cookie, so each request must show that it comes from our own pages. Browsers
 * send `Sec-Fetch-Site` only over TLS and to localhost, but `Origin` with every request that can change something.
 * @throws a problem: 403 `cross_site`
 */
export const requireOwnSite = (request: Request, publicUrl: string | null): void => {
  const site = request.header('sec-fetch-site') ?? 'none';
  const origin = request.header('origin');
  const isOwnOrigin =
    origin === undefined
      ? request.method === 'GET' || request.method === 'HEAD'
      : origin === publicUrl || URL.parse(origin)?.host === request.host;
  if (!isOwnOrigin || (site !== 'same-origin' && site !== 'none')) throw forbidden('cross_site');
};
