import { SECOND_MS } from '../../../kernel/time.ts';
import { authorization, endpoint, type Format } from './format.ts';
import { moodOf } from './message.ts';
import { fitted, wholeText } from './text.ts';

const NTFY_LOOKS = {
  critical: { priority: 5, tags: ['rotating_light'] },
  error: { priority: 4, tags: ['warning'] },
  warning: { priority: 3, tags: ['warning'] },
  info: { priority: 3, tags: [] },
  resolved: { priority: 2, tags: ['white_check_mark'] },
};

/** The URL is that of a topic, but JSON goes to the server's root. A later message about an alert replaces the earlier one. */
export const ntfy: Format = {
  credential: { called: 'an access token, or user:password', isOptional: true },
  // Its default: https://github.com/binwiederhier/ntfy/blob/main/docs/config.md
  rate: { burst: 60, everyMs: 5 * SECOND_MS },
  call: (message, { url, credential }) => {
    const root = new URL(url);
    const [, base = '', topic = ''] = /^(.*\/)([^/]+)\/*$/.exec(root.pathname) ?? [];
    root.pathname = base;
    const body = {
      topic,
      title: fitted(message.title, 250),
      // From 4,096 bytes on it would become an attachment.
      message: wholeText(message, 3_000),
      click: message.link ?? undefined,
      sequence_id: message.data['incidentId'] ?? message.data['alertId'],
      ...NTFY_LOOKS[moodOf(message)],
    };
    return { url: root.href, headers: authorization(credential), body };
  },
};

/** From 4 on the app makes a sound, and from 8 on it vibrates. */
const GOTIFY_PRIORITIES = { critical: 10, error: 8, warning: 5, info: 4, resolved: 2 };

export const gotify: Format = {
  credential: { called: 'the token of the application' },
  call: (message, { url, credential }) => {
    const { title, link } = message;
    const extras = {
      'client::display': { contentType: 'text/plain' },
      ...(link && { 'client::notification': { click: { url: link } } }),
    };
    const body = { title, message: wholeText(message, 8_000), priority: GOTIFY_PRIORITIES[moodOf(message)], extras };
    return { url: endpoint(url, '/message'), headers: { 'x-gotify-key': credential }, body };
  },
};
