import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { afterAll, describe, expect, it } from 'vitest';
import { randomWebhookSecret } from '../src/platform/crypto/random.ts';
import { signatures } from '../src/platform/webhook/sign.ts';

const PAGE = readFileSync(join(import.meta.dirname, '..', 'docs', 'formats.md'), 'utf8');

/** The code block in this language that contains this text. */
const block = (language: string, words: string): string => {
  const blocks = [...PAGE.matchAll(/^```(\w+)\n([\s\S]*?)^```$/gm)].filter(([, found]) => found === language);
  return blocks.map(([, , code = '']) => code).find((code) => code.includes(words)) ?? '';
};

const now = Math.floor(Date.now() / 1_000);
const secret = randomWebhookSecret();
const old = randomWebhookSecret();
const BODY = '{"type":"test","data":{"name":"Müller"}}';

interface Case {
  readonly what: string;
  readonly timestamp: number;
  readonly signature: string;
  readonly body: string;
  readonly isGenuine: boolean;
}

const CASES: readonly Case[] = [
  { what: 'genuine', timestamp: now, signature: signatures([secret], 'id-1', now, BODY), body: BODY, isGenuine: true },
  {
    what: 'signed twice',
    timestamp: now,
    signature: signatures([old, secret], 'id-1', now, BODY),
    body: BODY,
    isGenuine: true,
  },
  {
    what: 'changed',
    timestamp: now,
    signature: signatures([secret], 'id-1', now, BODY),
    body: `${BODY} `,
    isGenuine: false,
  },
  {
    what: 'signed by another',
    timestamp: now,
    signature: signatures([old], 'id-1', now, BODY),
    body: BODY,
    isGenuine: false,
  },
];
const OLD: Case = {
  what: 'an hour old',
  timestamp: now - 3_600,
  body: BODY,
  isGenuine: false,
  signature: signatures([secret], 'id-1', now - 3_600, BODY),
};

describe('the page on formats shows how to check a signature', () => {
  const folder = mkdtempSync(join(tmpdir(), 'umpire-page-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  it.each([...CASES, OLD])('$what is genuine: $isGenuine', async ({ timestamp, signature, body, isGenuine }) => {
    const file = join(folder, 'check.mjs');
    writeFileSync(file, block('js', 'isGenuine'));
    type Check = (id: string, timestamp: string, signature: string, body: Buffer, secret: string) => boolean;
    const { isGenuine: check } = (await import(/* @vite-ignore */ pathToFileURL(file).href)) as { isGenuine: Check };
    expect(check('id-1', String(timestamp), signature, Buffer.from(body), secret.reveal())).toBe(isGenuine);
  });
});
