import { afterEach, describe, expect, it, vi } from 'vitest';
import { ServiceLogin } from '../../../src/cli/sign-in/service-login.ts';

const LINK = { Link: '<https://umpire.example/manual/>; rel="help"' };

describe('a link to the manual in the terminal', () => {
  afterEach(() => vi.unstubAllEnvs());

  it.each([
    ['https://votes.example', {}, 'https://votes.example'],
    ['https://votes.example', LINK, 'https://votes.example'],
    ['http://127.0.0.1:8750', {}, 'http://127.0.0.1:8750'],
    ['http://127.0.0.1:8750', LINK, 'https://umpire.example'],
  ])('of a service at %s, which answers with %j, begins with %s', async (url, headers, origin) => {
    vi.stubEnv('UMPIRE_URL', url);
    vi.stubEnv('UMPIRE_TOKEN', 'token');
    const login = new ServiceLogin(undefined, () => Promise.resolve(new Response('{}', { headers })));
    await login.settings.fetch?.(url);
    expect(login.withLinks('See /manual/api#errors.')).toBe(`See ${origin}/manual/api#errors.`);
  });
});
