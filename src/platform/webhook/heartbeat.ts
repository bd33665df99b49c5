import { unescape } from 'node:querystring';
import { instant, iso, plus, SECOND_MS, type Instant } from '../../kernel/time.ts';
import type { HeartbeatConfig } from '../config/heartbeat-config.ts';

const PATIENCE_MS = 5 * SECOND_MS;
/** Alertmanager takes Umpire for dead after this many missing beats. */
const BEATS_TO_LIVE = 3;

interface Answer extends Pick<Response, 'ok' | 'status' | 'headers'> {
  readonly text: string;
}

const WATCHDOG = {
  labels: { alertname: 'UmpireWatchdog', service: 'umpire', severity: 'none' },
  annotations: { summary: 'Fires as long as Umpire is watching the votes. If it resolves, Umpire is down.' },
};

const failing = (summary: string): typeof WATCHDOG => ({
  labels: { alertname: 'UmpireFailing', service: 'umpire', severity: 'critical' },
  annotations: { summary },
});

const firing = (alert: typeof WATCHDOG, now: Instant, everyMs: number): RequestInit => ({
  method: 'POST',
  body: JSON.stringify([{ ...alert, endsAt: iso(plus(now, BEATS_TO_LIVE * everyMs)) }]),
});

/** Healthchecks, and older versions of Uptime Kuma, answer 200 for a check that does not exist. */
const UNKNOWN_CHECK = /^OK \(not found\)|"ok": ?false/;

/** Reads no further, because the answer may never end. */
const beginningOf = async ({ body }: Response): Promise<string> => {
  for await (const chunk of (body ?? []) as AsyncIterable<Uint8Array>) return Buffer.from(chunk).toString();
  return '';
};

/**
 * Sends one beat. The URL is the operator's own setting, so unlike a webhook's it may lead anywhere.
 * @returns what went wrong, without the URL; null if the watcher has taken it
 */
export const beat = (
  { url, watcher, everyMs }: HeartbeatConfig,
  now: Instant,
  signal: AbortSignal,
): Promise<string | null> =>
  send(new URL(url.reveal()), watcher === 'alertmanager' ? firing(WATCHDOG, now, everyMs) : {}, signal);

/**
 * The time by the clock of Alertmanager, which ends an alert by that clock. An end that is already past never fires, and one far ahead
 * cannot be taken back.
 * @returns null for another watcher, and without an answer
 */
export const timeOfWatcher = async (
  { url, watcher }: HeartbeatConfig,
  signal: AbortSignal,
): Promise<Instant | null> => {
  if (watcher !== 'alertmanager') return null;
  const answer = await request(new URL(url.reveal()), { method: 'POST', body: '[]' }, signal);
  const epochMs = Date.parse(answer?.headers.get('date') ?? '');
  // The header has whole seconds.
  return Number.isNaN(epochMs) ? null : instant(epochMs + SECOND_MS / 2);
};

/** Tells the watcher why there is no beat. One that is not recognised is told nothing, because it might take any request for a beat. */
export const reportFailure = async (
  { url, watcher, everyMs }: HeartbeatConfig,
  reason: string,
  now: Instant,
  signal: AbortSignal,
): Promise<void> => {
  const target = new URL(url.reveal());
  if (watcher === 'alertmanager') await send(target, firing(failing(reason), now, everyMs), signal);
  else if (isHealthchecks(target)) {
    target.pathname = target.pathname.replace(/\/?$/, '/fail');
    await send(target, { method: 'POST', body: reason }, signal);
  } else if (isUptimeKuma(target)) {
    target.search = new URLSearchParams({ status: 'down', msg: reason }).toString();
    await send(target, {}, signal);
  }
};

const isHealthchecks = ({ hostname, pathname }: URL): boolean =>
  hostname === 'hc-ping.com' || /\/ping\/[0-9a-f-]{36}\/?$/.test(pathname);

const isUptimeKuma = ({ pathname }: URL): boolean => pathname.includes('/api/push/');

const send = async (target: URL, init: RequestInit, signal: AbortSignal): Promise<string | null> => {
  const answer = await request(target, init, signal);
  if (!answer) return 'the watcher does not answer';
  if (!answer.ok) return `the watcher answered ${answer.status}`;
  return UNKNOWN_CHECK.test(answer.text) ? 'the watcher does not know this check' : null;
};

const request = async (target: URL, init: RequestInit, signal: AbortSignal): Promise<Answer | null> => {
  const login = target.username && Buffer.from(unescape(`${target.username}:${target.password}`));
  target.username = '';
  target.password = '';
  try {
    const response = await fetch(target, {
      ...init,
      headers: {
        'content-type': 'application/json',
        ...(login && { authorization: `Basic ${login.toString('base64')}` }),
      },
      redirect: 'manual',
      signal: AbortSignal.any([signal, AbortSignal.timeout(PATIENCE_MS)]),
    });
    const { ok, status, headers } = response;
    return { ok, status, headers, text: await beginningOf(response) };
  } catch {
    return null;
  }
};
