import { verify } from 'node:crypto';
import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, inject, it } from 'vitest';
import { Umpire, type Webhook } from '../../client/umpire.ts';
import { buildService, type Build } from '../features/built-service.ts';
import { MIGRATED } from '../features/prepared-databases.ts';
import { onPostgres, PostgresServer } from '../unit/platform/postgres-server.ts';
import type { Answer } from './answer.ts';
import { answerDifferences, type Answers } from './answer-differences.ts';
import { sha256 } from '../../src/platform/crypto/digest.ts';
import { copyToPostgres } from '../../src/platform/database/postgres-copies.ts';
import { withoutCorrections, withoutExportChanges } from './corrections.ts';
import { ADMIN_TOKEN, canRunOffline, onLoopback, startOffline } from './offline-service.ts';
import { recordingOf, RELEASES, unpackData } from './release.ts';

// A developer's machine may forbid network namespaces. In CI the tests then fail.
const isSkipped = !canRunOffline() && !process.env['CI'];

/** Releases before 2.0.0 answered with the whole URL. Later ones cut it, and give the digest of the whole. */
type RecordedWebhook = Pick<Webhook, 'url' | 'format'> & Partial<Pick<Webhook, 'urlDigest'>>;

/** Longer than any recorded one. */
const MAX_URL_LENGTH = 200;

const webhooksIn = (answers: Answers): RecordedWebhook[] =>
  (answers['/v1/webhooks?limit=500']!.body as { items: RecordedWebhook[] }).items;

const digestOf = ({ url, urlDigest }: RecordedWebhook): string => urlDigest ?? sha256(url);

/** Nothing marks the end of a value in the file, so this tries each length wherever the known part of the URL stands. */
const hasWholeUrl = (file: string, webhook: RecordedWebhook): boolean => {
  const known = new RegExp(RegExp.escape(webhook.url.replace(/…$/, '')), 'g');
  const lengths = Array.from({ length: MAX_URL_LENGTH }, (_, at) => at + 1);
  const digest = digestOf(webhook);
  return file
    .matchAll(known)
    .some(({ index }) => lengths.some((length) => sha256(file.slice(index, index + length)) === digest));
};

describe.skipIf(isSkipped)('a program that reads data written by', () => {
  let build: Build;
  beforeAll(() => {
    build = buildService();
  });
  afterAll(() => build[Symbol.dispose]());

  describe.each(RELEASES)('%s', (release) => {
    let dataDirectory: string;
    beforeAll(() => {
      dataDirectory = unpackData(release);
    });
    afterAll(() => rmSync(dataDirectory, { recursive: true }));

    /** Asks today's service what the release was asked. */
    const differences = async (databaseUrl?: string): Promise<string[]> => {
      const { time, answers } = recordingOf(release);
      await using service = await startOffline({ main: build.main, dataDirectory, time, databaseUrl });
      // One after another, so that the time limit of a question does not include waiting for the others.
      const today: Record<string, Answer> = {};
      for (const path of Object.keys(answers)) today[path] = await service.ask(path);
      expect(webhooksIn(today).map(({ urlDigest }) => urlDigest)).toEqual(webhooksIn(answers).map(digestOf));
      const [was, is] = [withoutExportChanges(release, answers), withoutExportChanges(release, today)];
      return withoutCorrections(release, answerDifferences(was, is));
    };

    it('gets the same answers from SQLite, which then has no URL of a webhook in clear', async () => {
      expect(await differences(), 'programs that ask this get another answer').toEqual([]);
      const items = webhooksIn(recordingOf(release).answers);
      const file = readFileSync(join(dataDirectory, 'umpire.sqlite'), 'utf8');
      // The links to Zammad's tickets begin with its URL, which is no secret.
      expect(items.filter((one) => one.format !== 'zammad' && hasWholeUrl(file, one))).toEqual([]);
    });

    it('gets each report as it was signed', async () => {
      await using service = await startOffline({ main: build.main, dataDirectory, time: recordingOf(release).time });
      using port = await onLoopback(service);
      const umpire = new Umpire({ url: port.url, token: ADMIN_TOKEN });
      const { items } = await umpire.reports.list();
      expect(items).not.toEqual([]);
      for (const report of items) {
        const file = Buffer.from(await (await umpire.reports.file(report)).arrayBuffer());
        const { publicKey, signature } = await umpire.reports.signature(report);
        expect(verify(null, file, publicKey, Buffer.from(signature, 'base64')), report.fileName).toBe(true);
      }
    });

    onPostgres(() => {
      it('gets the same answers from PostgreSQL', { tags: 'thorough' }, async () => {
        const url = PostgresServer.running(inject('postgresFolder') ?? '').createDatabase(MIGRATED);
        await copyToPostgres(join(dataDirectory, 'umpire.sqlite'), url);
        expect(await differences(url), 'programs that ask this get another answer').toEqual([]);
      });
    });
  });
});
