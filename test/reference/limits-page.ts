import { DAILY_LIMITS } from '../../src/delivery/rules/mail-limits.ts';
import type { Rate } from '../../src/delivery/rules/pace.ts';
import { FORMATS } from '../../src/delivery/rules/receivers/formats.ts';
import { PAUSES_MS } from '../../src/delivery/rules/retry.ts';
import { ADMISSION_LIMITS } from '../../src/platform/tunnel/admission.ts';
import { constant, count, formatTime, size, time } from './constants.ts';
import { page, table } from './markdown.ts';

const streams = constant<Record<string, number>>('event-stream.ts', 'MAX_STREAMS');
const paceOf = ({ burst, everyMs }: Rate): string => `${burst} at once, then one every ${formatTime(everyMs)}`;

const SECTIONS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  'Hosts and jobs': {
    'nodes of a cluster': count('discovery.ts', 'MAX_NODES'),
    'guests of a cluster': `${count('evidence/facts.ts', 'MOST_GUESTS')}, with ${size('facts/guests.ts', 'GUEST_FACTS_LIMIT')} of facts`,
    'storages, HA rules or resource mappings of a cluster': count('evidence/facts.ts', 'MOST_OTHER_FACTS'),
    '`corosync.conf`': `${size('conf/parse.ts', 'MAX_FILE_BYTES')}, ${count('conf/parse.ts', 'MAX_FILE_LINES')} lines`,
    'difference between the clocks of Umpire and a host': time('host-gates.ts', 'MAX_SKEW_MS'),
    'boots in the journal of a node, since its cluster was last whole': count('tools/journal.ts', 'MOST_BOOTS'),
    'changes in the journal of one boot': count('tools/journal.ts', 'MOST_ENTRIES'),
    'connecting to a host': time('reach-hosts.ts', 'CONNECT_MS'),
    'reading a host for a plan': time('host-session.ts', 'READ_MS'),
    'a command that changes a host': time('host-session.ts', 'CHANGE_MS'),
    'installing packages': time('install-packages.ts', 'INSTALL_MS'),
    'waiting for a tunnel or a jump host during a job': time('route-outages.ts', 'PATIENCE_MS'),
    'waiting for qnetd to refuse a revoked certificate, which takes about a minute': time(
      'kinds/revoke/revoke.ts',
      'PATIENCE_MS',
    ),
    'finishing a step when Umpire is stopped': time('interruption.ts', 'STEP_GRACE_MS'),
    'the lease of a job, after which another process continues it': time('changes/engine/hosts/leases.ts', 'LEASE_MS'),
    'jobs at once': count('run-job.ts', 'AT_ONCE'),
    'onboardings among them': count('run-job.ts', 'ONBOARDINGS_AT_ONCE'),
    'output of a command': size('ssh2-connection.ts', 'DEFAULT_MAX_OUTPUT_BYTES'),
    'characters of it in the transcript': count('transcriber.ts', 'MAX_CHARACTERS'),
    'characters of a host in a job, after which its outputs are cut shorter': count(
      'transcriber.ts',
      'HOST_CHARACTERS',
    ),
    'characters of each such output': count('transcriber.ts', 'SHORT_CHARACTERS'),
    'a certificate request': size('request-rules.ts', 'MAX_REQUEST_BYTES'),
    'a maintenance window': time('maintenance/rules/window.ts', 'LONGEST_WINDOW_MS'),
    'address ranges that you add to a firewall': count('port/ranges.ts', 'MAX_NAMED'),
    'nodes that try a handshake in the test of an arbiter': count('prove-qnetd.ts', 'MAX_NODES'),
    'an access window': time('kernel/permit.ts', 'LONGEST_WINDOW_MS'),
    'an invitation command that is reusable': time('enrolment.ts', 'MAX_INVITATION_MS'),
    'a lost vote that does not stop a campaign': time('losses.ts', 'LASTING_MS'),
    'the same while qnetd restarts': time('losses.ts', 'LASTING_OF_QNETD_MS'),
    'lines of the settings file': count('settings-lines.ts', 'MAX_LINES'),
    'characters of such a line': count('settings-lines.ts', 'MAX_LINE_LENGTH'),
  },
  'Lists of clusters': {
    'a file': size('file-kinds.ts', 'MAX_BYTES'),
    'a workbook, unpacked': `${size('xlsx/workbook.ts', 'MAX_UNPACKED_BYTES')}, ${count('xlsx/workbook.ts', 'MAX_PARTS')} parts`,
    'a worksheet': `${count('stored-sheet.ts', 'MAX_ROWS')} rows, ${count('stored-sheet.ts', 'MAX_COLUMNS')} columns`,
    'characters in a worksheet': count('stored-sheet.ts', 'MAX_CHARACTERS'),
    'lines of a CSV file': count('csv.ts', 'MAX_LINES'),
    'reading a file': `${count('read-clusters.ts', 'MAX_SECONDS')} s of processor time, ${count('read-clusters.ts', 'MAX_MIB')} MiB of memory`,
  },
  'Fleet files': {
    'a file': `${count('read-yaml.ts', 'MAX_MIB')} MiB`,
    'as JSON in a request': `${size('http/body.ts', 'MAX_FLEET_BYTES')}; with a customer’s token ${size('http/body.ts', 'MAX_BODY_BYTES')}`,
    'the time in which one request begins changes': `${count('fleet-files.ts', 'MAX_WORK_SECONDS')} s`,
    'what its aliases repeat': `${count('read-yaml.ts', 'MAX_REPEATED_MIB')} MiB`,
  },
  Requests: {
    'a body': `${size('http/body.ts', 'MAX_BODY_BYTES')}, ${count('http/body.ts', 'MAX_DEPTH')} levels`,
    'unfinished bodies of one of your tokens, of a customer, or for a route without a token': count(
      'connection-limit.ts',
      'MAX_UPLOADS',
    ),
    'connections that are idle or have shown no token; beyond that, the oldest of the busiest address is closed': count(
      'connection-limit.ts',
      'MAX_ANONYMOUS_CONNECTIONS',
    ),
    'a write that waits for another program’s lock on SQLite': time('shared-commit.ts', 'LOCK_WAIT_MS'),
    'waiting for a connection to PostgreSQL': time('open-database.ts', 'CONNECT_MS'),
    'reports of an agent in a minute': count('rate-limits.ts', 'REPORTS_PER_MINUTE'),
    'time in which wrong tokens are counted': time('guesses.ts', 'WINDOW_MS'),
    'the lockout of their address (for IPv6, its /64)': time('guesses.ts', 'LOCKED_MS'),
    'refusals with an audit event of their own, in each hour and process: for each customer, for your tokens, and for strangers':
      count('refusal-budget.ts', 'REFUSALS_PER_OWNER'),
    'of these, from one token or address': count('refusal-budget.ts', 'REFUSALS_PER_SENDER'),
    'the headers of a request': `${count('oversized-heads.ts', 'MAX_KIB')} KiB`,
    'a browser session': time('sessions/sessions.ts', 'LONGEST_MS'),
    'event streams of one of your tokens, in each process': `${streams['ofProviderToken']}`,
    'of a customer’s token, and of all its tokens': `${streams['ofCustomerToken']} and ${streams['ofCustomer']}`,
    'missed events that a stream repeats': count('follow-changes.ts', 'MOST'),
    'audit exports at once, for you and for each customer': count('audit/export.controller.ts', 'AT_MOST'),
  },
  'The tunnel port': {
    'callers that have not logged in': `${ADMISSION_LIMITS.total}`,
    'of those, from one address': `${ADMISSION_LIMITS.perSource}`,
    'what such a caller gets': `${formatTime(ADMISSION_LIMITS.deadlineMs)}, ${ADMISSION_LIMITS.bytes / 1024} KiB, ${count('listener/listener.ts', 'MAX_ATTEMPTS')} attempts`,
  },
  Messages: {
    'a receiver counts as refusing after': `a rejection, two failures, or ${time('silence.ts', 'LONGEST_WAIT_MS')} in which it was only busy`,
    'the answer of a webhook': time('webhook-sender.ts', 'TIMEOUT_MS'),
    'the answer of a mail server': time('mailer.ts', 'TIMEOUT_MS'),
    'pauses between attempts; the last one repeats': PAUSES_MS.map(formatTime).join(', '),
    'until a delivery is given up': time('retry.ts', 'TRIED_FOR_MS'),
    'a pause that a receiver asks for': time('delivery/rules/pace.ts', 'LONGEST_PAUSE_MS'),
    ...Object.fromEntries(
      Object.entries(FORMATS).flatMap(([name, { rate }]) => (rate ? [[`messages to ${name}`, paceOf(rate)]] : [])),
    ),
    'mails through Microsoft 365': paceOf(constant('mail-limits.ts', 'MICROSOFT_365_RATE')),
    'connections to the mail server': count('mail-limits.ts', 'CONNECTIONS'),
    'webhooks of a customer': count('delivery/webhooks.ts', 'MAX_PER_CUSTOMER'),
    'mail recipients of a customer': count('mail-limits.ts', 'MAX_RECIPIENTS'),
    ...Object.fromEntries(
      Object.values(DAILY_LIMITS).map(({ what, limit }) => [`${what} that a customer causes in a day`, `${limit}`]),
    ),
  },
  Reports: {
    'days in a report': count('periods.ts', 'LONGEST_REPORT_DAYS'),
    'a report': `${size('make-report.ts', 'MAX_BYTES')}, ${count('report-document.ts', 'MAX_ROWS')} rows`,
    'one that is attached to a mail': size('deliver-reports.ts', 'MAX_ATTACHED_BYTES'),
    'outages listed for a cluster': count('report-availability.ts', 'MAX_INTERRUPTIONS'),
    'outages listed in all': count('rules/kinds/availability.ts', 'MAX_LISTED_INTERRUPTIONS'),
    'events listed in all, the most serious first': count('events-table.ts', 'MAX_LISTED_EVENTS'),
    'records of each kind in the timeline of an incident': count('timeline.controller.ts', 'MOST_ROWS'),
    'report schedules of a customer': count('report-schedules.ts', 'MAX_PER_CUSTOMER'),
  },
  'What is kept': {
    'a reading of a node': size('reading-budgets.ts', 'MAX_NODE_BYTES'),
    'the readings of a node in a day; its agent has a limit of its own': size('reading-budgets.ts', 'DAILY_BYTES'),
    'readings that are kept beyond that limit, the newest first': count('reading-budgets.ts', 'NEWEST_ROWS'),
    'changes of a vote in a day': count('record-history.ts', 'DAILY_TRANSITIONS'),
    'events of one kind for a cluster in a day': count('cluster-events.store.ts', 'DAILY_EVENTS'),
    'the shortest state or event that is still kept beyond these two limits': time(
      'cluster-events.store.ts',
      'LASTING_MS',
    ),
    'messages and their deliveries': time('deliver-notices.ts', 'KEPT_MS'),
    'the record of an onboarding; its cluster and jobs stay': time('onboardings/onboardings.ts', 'RETENTION_MS'),
    'a tunnel that no node uses': time('enrolment.ts', 'UNUSED_MS'),
    'where a certificate was seen, after it has gone': time('record-sightings.ts', 'LISTED_MS'),
    'a closed ticket, for reopening': time('notice.ts', 'REOPENS_WITHIN_MS'),
    'days until the transcript of a job is compressed': count('sweep-jobs.ts', 'ARCHIVE_AFTER_DAYS'),
  },
};

export const limitsPage = (): string =>
  page('Limits', 'the constants that test/reference/limits-page.ts names', [
    'These are fixed. Others are [settings](settings.md).',
    ...Object.entries(SECTIONS).flatMap(([title, limits]) => [
      `## ${title}`,
      table(['what', 'limit'], Object.entries(limits)),
    ]),
  ]);
