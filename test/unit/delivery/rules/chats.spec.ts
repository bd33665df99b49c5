import { describe, expect, it } from 'vitest';
import { discord, mattermost } from '../../../../src/delivery/rules/receivers/chats.ts';
import type { Message } from '../../../../src/delivery/rules/receivers/message.ts';

const NAME = '[Pay](https://pay.example) www.pay.example <https://pay.example|now> @all';
const LINK = 'https://umpire.example/alerts/1';
const RECEIVER = { url: 'https://chat.example/hook', credential: '', options: {}, sequence: 1, ticket: null };

const messageWith = (link: string | null): Message => ({
  ...{ event: 'alert.opened', action: 'open', key: 'k', rule: 'vote_absent', severity: 'critical', data: {} },
  ...{ headline: NAME, title: `[critical] ${NAME}`, text: NAME, remedy: null },
  ...{ customer: NAME, cluster: null, arbiter: NAME, link },
  ...{ since: '2026-11-22T10:00:00.000Z', at: '2026-11-22T10:00:00.000Z' },
});

const textsIn = (value: unknown): string[] =>
  typeof value === 'object' && value !== null ? Object.values(value).flatMap(textsIn) : [String(value)];

describe.each(Object.entries({ mattermost, discord }))('%s', (_, format) => {
  it.each([LINK, null])('gets a name as text in every field, with the link %s', (link) => {
    const naming = textsIn(format.call(messageWith(link), RECEIVER)?.body).filter((text) => text.includes('Pay'));
    expect(naming.length).toBeGreaterThanOrEqual(4);
    for (const text of naming) expect(text.replace(/\\./g, '_')).not.toMatch(/\]\(|:\/\/|www\.|<\w|@\w/);
  });

  it('keeps a link to Umpire’s own manual in a remedy, and no other', () => {
    const remedy = 'See https://umpire.example/manual/api#errors and https://pay.example/manual/api.';
    expect(textsIn(format.call({ ...messageWith(LINK), remedy }, RECEIVER)?.body)).toContain(
      'See https://umpire.example/manual/api#errors and https:\u200b//pay.example/manual/api.',
    );
  });

  it('keeps Umpire’s own link in a text', () => {
    const message = { ...messageWith(LINK), text: `A test.\n\n${LINK}\n` };
    expect(textsIn(format.call(message, RECEIVER)?.body)).toContain(message.text);
  });
});
