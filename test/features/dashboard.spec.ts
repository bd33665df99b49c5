import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { describe, expect, it } from 'vitest';
import { PROJECT } from '../machine/build.ts';
import { forAllTests } from '../runner/set-up.ts';
import { startApp } from './app.ts';

const ASSETS = join(PROJECT, 'dist/web/assets');

describe('the files of the dashboard', () => {
  const app = forAllTests(() => startApp({ config: { publicUrl: 'https://umpire.example' } }));

  const browse = (path: string) => app.nobody.get(path).accept('text/html');

  it.each(['/', '/clusters/x?down=1', '/go/%E0%A4', '/clients'])(
    'has the page at %s, under a strict policy',
    async (path) => {
      const { text, headers } = await browse(path).expect(200).expect('Cache-Control', 'no-cache');
      expect(text).toContain('<title>Umpire</title>');
      expect(headers['content-security-policy']).toMatch(/^default-src 'none'; script-src 'self'; style-src 'self';/);
    },
  );

  it.each(['/v1/nothing', '/session/nothing', '/session/login', '/assets/gone.js', '/manual/gone'])(
    'answers %s with a problem',
    async (path) => {
      await browse(path)
        .expect(404)
        .expect('Content-Type', /problem\+json/);
    },
  );

  it.each([
    ['/manual/', 'text/html'],
    ['/manual/how-to/nodes', 'text/html'],
    ['/manual/manual.css', 'text/css'],
    ['/manual/images/cluster.png', 'image/png'],
  ])('has %s of the manual without a token, under the same policy', async (path, type) => {
    const { headers } = await browse(path).expect(200).expect('Cache-Control', 'no-cache');
    expect(headers['content-type']).toContain(type);
    expect(headers['content-security-policy']).toBe((await browse('/')).headers['content-security-policy']);
  });

  it('says in every answer where people can read the manual', async () => {
    await app.nobody.get('/v1/me').expect(401).expect('Link', '<https://umpire.example/manual/>; rel="help"');
  });

  it('leads from /manual to its front page', async () => {
    await browse('/manual').expect(301).expect('Location', '/manual/');
  });

  it('lets browsers keep the files, of which the first page needs less than 100 kB in any language', async () => {
    const { text: page } = await browse('/').expect(200);
    const files = readdirSync(ASSETS).filter(
      (name) => page.includes(name) || /-latin-wght-normal|^(de|fr)-/.test(name),
    );
    await app.nobody
      .get(`/assets/${files[0]}`)
      .set('Accept-Encoding', 'gzip, deflate, br, zstd')
      .expect('Content-Encoding', 'br')
      .expect(200)
      .expect('Cache-Control', /immutable/);
    const bytesWithout = (language: string): number =>
      files
        .filter((name) => !name.startsWith(language))
        .reduce((sum, name) => sum + gzipSync(readFileSync(join(ASSETS, name))).length, 0);
    expect(files).toHaveLength(6);
    expect(Math.max(bytesWithout('de-'), bytesWithout('fr-'))).toBeLessThan(99_000);
  });

  it.each(['de', 'fr'])('has each text in %s once: with the first page, or with the rare pages', async (language) => {
    const textsOf = async (prefix: string): Promise<Record<string, string>> => {
      const file = readdirSync(ASSETS).find((name) => name.startsWith(prefix)) ?? '';
      return ((await import(join(ASSETS, file))) as { default: Record<string, string> }).default;
    };
    const [first, rare] = await Promise.all([textsOf(`${language}-`), textsOf(`rare-${language}-`)]);
    const all = JSON.parse(readFileSync(join(PROJECT, `web/words/${language}.json`), 'utf8')) as object;
    expect({ ...first, ...rare }).toEqual(all);
    expect(Object.keys(first).filter((english) => english in rare)).toEqual([]);
    expect(Object.keys(first)).toEqual(expect.arrayContaining(['Sign out', 'Close it']));
    expect(Object.keys(rare)).toContain('Keys of the tunnel server');
  });
});
