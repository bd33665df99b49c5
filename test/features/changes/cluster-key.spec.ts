import { randomBytes } from 'node:crypto';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Steps } from '../../../src/changes/engine/steps.ts';
import { startOnboardedApp, type JobsApp } from './jobs-app.ts';

/** Every row of the database, with each long piece of Base64 decoded too. */
const storedText = async ({ database }: JobsApp): Promise<string> => {
  const { manager } = database.read;
  const tables = manager.dataSource.entityMetadatas.map(({ tableName }) => tableName);
  const text = JSON.stringify(await Array.fromAsync(tables, (table) => manager.query(`SELECT * FROM ${table}`)));
  const pieces = text.split(/\\n|"/).filter((piece) => /^[\w+/]{40,}=*$/.test(piece));
  return [text, ...pieces.map((piece) => Buffer.from(piece, 'base64').toString())].join('\n');
};

it('stores no key that somebody has put into corosync.conf after the onboarding (invariant 16)', async () => {
  const app = await startOnboardedApp();
  onTestFinished(() => app.close());
  const key = randomBytes(128).toString('base64');
  for (const node of app.hosts.cluster.nodes)
    node.config = node.config.replace('totem {\n', `totem {\n  key: ${key}\n`);
  // No real qnetd is listening.
  vi.spyOn(app.umpire.app.get(Steps, { strict: false }).named('probe-qnetd'), 'do').mockResolvedValue(null);
  expect(await app.ended(await app.rotateServer())).toMatchObject({ state: 'done' });
  const stored = await storedText(app);
  expect(stored).toContain('cluster_name');
  expect(stored.includes(key)).toBe(false);
});
