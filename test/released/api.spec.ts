import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startApp, type TestApp } from '../features/app.ts';
import { apiBreaks } from './api-breaks.ts';
import type { ApiDocument } from './api-document.ts';
import { withoutCorrections } from './corrections.ts';
import { interfaceBreaks, interfacesToday } from './interfaces.ts';
import { unexplainedCauses } from './new-causes.ts';
import { apiOf, interfacesOf, LATEST_RELEASE, RELEASES_WITH_INTERFACES } from './release.ts';

describe('a program written against the API of', () => {
  let app: TestApp;
  let today: ApiDocument;
  beforeAll(async () => {
    app = await startApp();
    today = (await app.nobody.get('/openapi.json').expect(200)).body as ApiDocument;
  });
  afterAll(() => app.close());

  it.each(RELEASES_WITH_INTERFACES)('%s still works', (release) => {
    expect(withoutCorrections(release, apiBreaks(apiOf(release), today)), 'programs that do this fail').toEqual([]);
  });

  it('the latest release finds none of its causes split', () => {
    expect(unexplainedCauses(apiOf(LATEST_RELEASE), today), 'see test/released/new-causes.ts').toEqual([]);
  });
});

describe('a script that uses the command, the settings or the client of', () => {
  it.each(RELEASES_WITH_INTERFACES)('%s still works', async (release) => {
    expect(withoutCorrections(release, interfaceBreaks(interfacesOf(release), await interfacesToday()))).toEqual([]);
  });
});
