import { MANUAL_PATH } from '../../../kernel/manual.ts';
import { SECOND_MS } from '../../../kernel/time.ts';
import { withQuery, type Format } from './format.ts';
import { colorOf, factsOf, moodOf, OPEN_IN_UMPIRE, WHAT_TO_DO } from './message.ts';
import { fitted, inHtml, inMarkdown, withoutLinks } from './text.ts';

/* Incoming webhooks of chats. Each update is a new message: an edit would notify nobody. */

const plain = (text: string, bytes: number) => ({
  type: 'plain_text',
  text: fitted(text, bytes, inHtml),
  emoji: false,
});

/** Block Kit. The link is no button, because a button expects an app that answers it. */
export const slack: Format = {
  // One a second, with short bursts: https://api.slack.com/docs/rate-limits
  rate: { burst: 5, everyMs: SECOND_MS },
  call: (message, { url }) => {
    const { title, text, remedy, link } = message;
    const fields = factsOf(message).map(([name, value]) => plain(`${name}: ${value}`, 2_000));
    const blocks = [
      { type: 'header', text: plain(title, 150) },
      { type: 'section', text: plain(text, 3_000) },
      remedy && { type: 'section', text: plain(`${WHAT_TO_DO}: ${remedy}`, 3_000) },
      fields.length > 0 && { type: 'section', fields },
      link && { type: 'section', text: { type: 'mrkdwn', text: `<${link}|${OPEN_IN_UMPIRE}>`, verbatim: true } },
    ];
    return { url, body: { text: fitted(title, 3_000, inHtml), mrkdwn: false, blocks: blocks.filter(Boolean) } };
  },
};

const CARD_COLORS = { critical: 'Attention', error: 'Attention', warning: 'Warning', info: 'Accent', resolved: 'Good' };

/** Unlike a `TextBlock`, a `TextRun` is not read as Markdown. */
const paragraph = (...runs: readonly object[]) => ({
  type: 'RichTextBlock',
  inlines: runs.map((run) => ({ type: 'TextRun', ...run })),
});
const labelled = (name: string, text: string) => paragraph({ text: `${name}: `, weight: 'Bolder' }, { text });

/** An Adaptive Card for a workflow, which takes at most 28 KB and fails with version 1.5. */
export const teams: Format = {
  // Never more than 25 in 300 s (https://learn.microsoft.com/en-us/connectors/teams/). A workflow accepts more, and then fails to post them.
  rate: { burst: 10, everyMs: 20 * SECOND_MS },
  call: (message, { url }) => {
    const { title, text, remedy, link } = message;
    const lines = fitted(text, 3_000).split('\n').filter(Boolean).slice(0, 20);
    const content = {
      $schema: 'http://adaptivecards.io/schemas/adaptive-card.json',
      type: 'AdaptiveCard',
      version: '1.4',
      msteams: { width: 'Full' },
      body: [
        paragraph({ text: title, weight: 'Bolder', size: 'Medium', color: CARD_COLORS[moodOf(message)] }),
        ...lines.map((line) => paragraph({ text: line })),
        ...(remedy ? [labelled(WHAT_TO_DO, remedy)] : []),
        ...factsOf(message).map(([name, value]) => ({ ...labelled(name, value), spacing: 'Small' })),
      ],
      actions: link ? [{ type: 'Action.OpenUrl', title: OPEN_IN_UMPIRE, url: link }] : [],
    };
    const attachments = [{ contentType: 'application/vnd.microsoft.card.adaptive', contentUrl: null, content }];
    return { url, body: { type: 'message', attachments } };
  },
};

/** For the chats that read Markdown. */
const literal = (text: string, bytes: number, ownLink?: string | null): string =>
  fitted(withoutLinks(text, ownLink), bytes, inMarkdown);

/** Its links to Umpire's own manual keep working, with their anchors. */
const literalRemedy = (remedy: string, bytes: number, ownLink: string | null): string =>
  literal(remedy, bytes, ownLink && new URL(MANUAL_PATH, ownLink).href).replace(/(\/manual\/[\w/-]+)\\#/g, '$1#');

export const mattermost: Format = {
  call: (message, { url }) => {
    const { text, remedy, link } = message;
    // For notifications, which show it as it is.
    const fallback = withoutLinks(message.title).replace(/[@<]|\](?=\()/g, '$&\u200b');
    // A title is Markdown only if it has no link. With one, backslashes would be shown.
    const title = link ? fallback : literal(message.title, 1_000);
    const field = (name: string, value: string) => ({ title: name, value: literal(value, 1_000), short: true });
    const fields = [
      ...(remedy ? [{ title: WHAT_TO_DO, value: literalRemedy(remedy, 1_000, link), short: false }] : []),
      ...factsOf(message).map(([name, value]) => field(name, value)),
    ];
    const attachment = { fallback, title, color: colorOf(message), text: literal(text, 4_000, link) };
    return { url, body: { attachments: [{ ...attachment, title_link: link ?? undefined, fields }] } };
  },
};

/** An embed has at most 6,000 characters in all. Without `wait`, Discord does not report a message that it drops. */
export const discord: Format = {
  call: (message, { url }) => {
    const { title, text, remedy, link, at } = message;
    const embed = {
      title: literal(title, 256),
      description: literal(text, 3_000, link),
      url: link ?? undefined,
      color: Number.parseInt(colorOf(message).slice(1), 16),
      timestamp: at,
      fields: [
        ...(remedy ? [{ name: WHAT_TO_DO, value: literalRemedy(remedy, 1_024, link) }] : []),
        ...factsOf(message).map(([name, value]) => ({ name, value: literal(value, 400), inline: true })),
      ],
    };
    return { url: withQuery(url, 'wait', 'true'), body: { embeds: [embed], allowed_mentions: { parse: [] } } };
  },
};
