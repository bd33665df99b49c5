import { join } from 'node:path';
import { expect, it } from 'vitest';
import { generateClient, type Document } from '../../client/generate.ts';
import { PROJECT } from '../../machine/build.ts';
import { startApp } from '../app.ts';

it('the client matches the service; `npm run client` writes it again', async () => {
  const app = await startApp();
  const document = (await app.nobody.get('/openapi.json').expect(200)).body as Document;
  await app.close();
  for (const [path, text] of Object.entries(await generateClient(document)))
    await expect(text).toMatchFileSnapshot(join(PROJECT, path));
});
