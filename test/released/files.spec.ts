/** @module-tag thorough */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { User } from '../cli/user.ts';
import { PROJECT } from '../machine/build.ts';
import { ADMIN_TOKEN, canRunOffline, onLoopback, startOffline } from './offline-service.ts';
import { backupOf, fleetFileOf, recordingOf, RELEASES_WITH_BACKUP, unpackData } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

describe.skipIf(isSkipped).each(RELEASES_WITH_BACKUP)('a file written by %s', (release) => {
  const { time, answers } = recordingOf(release);
  let dataDirectory: string;
  beforeEach(() => void (dataDirectory = unpackData(release)));
  afterEach(() => rmSync(dataDirectory, { recursive: true }));

  const start = () => startOffline({ main: join(PROJECT, 'dist/src/main.js'), dataDirectory, time });

  it('is restored if it is a backup: the service starts frozen, with all that it had', async () => {
    rmSync(join(dataDirectory, 'umpire.sqlite'));
    using user = new User({ UMPIRE_DATA: dataDirectory });
    const backup = user.file('backup.sqlite', backupOf(release));
    expect(await user.run('restore', '--drill', backup)).toMatchObject({ exitCode: 0 });
    expect(await user.run('restore', backup)).toMatchObject({ exitCode: 0 });

    await using service = await start();
    expect((await service.ask('/v1/freeze')).body).toMatchObject({ frozen: true });
    for (const list of ['customers', 'arbiters', 'clusters', 'certificates', 'webhooks', 'ssh-credentials']) {
      const path = `/v1/${list}?limit=500`;
      const idsIn = (body: unknown) => (body as { items: { id: string }[] }).items.map(({ id }) => id);
      expect(idsIn((await service.ask(path)).body), list).toEqual(idsIn(answers[path]?.body));
    }
  });

  it('still describes its fleet if it is a fleet file', async () => {
    await using service = await start();
    using port = await onLoopback(service);
    using user = new User({ UMPIRE_URL: port.url, UMPIRE_TOKEN: ADMIN_TOKEN });
    expect(await user.feed(fleetFileOf(release), 'apply', '-', '--plan')).toMatchObject({
      exitCode: 0,
      out: 'Nothing to change.\n',
    });
  });
});
