import { ticketNewsIn } from '../../tickets/rules/ticket.ts';
import { alertmanager } from './alertmanager.ts';
import { discord, mattermost, slack, teams } from './chats.ts';
import type { Format, FormatOptions } from './format.ts';
import { jira, pagerduty } from './pagers.ts';
import { gotify, ntfy } from './phones.ts';
import { credentialHeader, PLACEHOLDERS, template, unknownPlaceholdersIn } from './template.ts';
import { zammad } from './zammad.ts';

/** The body according to Standard Webhooks, with a `sequence` that shows the receiver which messages are older. */
const umpire: Format = {
  credential: { called: 'the value of a header', isOptional: true },
  options: { header: 'optional' },
  call: ({ event: type, at: timestamp, data }, receiver) => ({
    url: receiver.url,
    headers: credentialHeader(receiver),
    body: { type, timestamp, sequence: receiver.sequence, data },
  }),
  ticketIn: ticketNewsIn,
};

export const FORMATS = {
  umpire,
  slack,
  teams,
  mattermost,
  discord,
  pagerduty,
  jira,
  ntfy,
  gotify,
  alertmanager,
  zammad,
  template,
} as const;

export type FormatName = keyof typeof FORMATS;
export const FORMAT_NAMES = Object.keys(FORMATS) as [FormatName, ...FormatName[]];

interface Settings {
  readonly url: string;
  readonly options: FormatOptions;
  readonly credential: string | null;
  readonly events?: readonly string[] | null | undefined;
}

/** What a webhook of this format lacks, or has too much of. @returns null if it can work */
export const flawIn = (name: FormatName, { url, options, credential, events }: Settings): string | null => {
  const { credential: wanted, options: known = {} } = FORMATS[name];
  const given = Object.keys(options);
  const strange = given.find((option) => !(option in known));
  const [missing] =
    Object.entries(known).find(([option, need]) => need === 'required' && !given.includes(option)) ?? [];
  const [unknown] = unknownPlaceholdersIn(options.template ?? null);
  if (!wanted && credential !== null) return `The format ${name} takes no credential. Its URL is the secret.`;
  if (wanted && (credential === null ? !wanted.isOptional : wanted.pattern?.test(credential) === false))
    return `The format ${name} needs a credential: ${wanted.called}.`;
  if (events?.includes('audit.events') && name !== 'umpire' && name !== 'template')
    return 'Only the formats umpire and template can take the audit log.';
  if (strange) return `The format ${name} has no option "${strange}".`;
  if (missing) return `The format ${name} needs the option "${missing}".`;
  if (unknown !== undefined)
    return `The template has the unknown placeholder {{${unknown}}}. Use ${PLACEHOLDERS.join(', ')} or data.….`;
  if (name === 'ntfy' && !/\/[\w-]{1,64}\/*$/.test(new URL(url).pathname))
    return 'The URL must end with the topic, as in https://ntfy.sh/TOPIC.';
  return null;
};
