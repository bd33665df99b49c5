import { CONFIRM_AFTER_MS } from '../../../conformance/rules/judge.ts';
import { KEYS, type Assessment, type CauseCode } from '../../../diagnosis/rules/cause.ts';
import { DAY_MS, instant, MINUTE_MS, plus, SECOND_MS, type Instant } from '../../../kernel/time.ts';
import { earliestOf } from '../../rules/judge.ts';

/** Umpire sees the end of an event this late: devices reconnect, and the hosts have to be read again. */
const RETURN_MS = 25 * SECOND_MS;

/** How long each kind of event may last before a person gets a message. A cause that is not listed has no allowance. */
export const ALLOWANCES = {
  /** Two votes get an incident of their own, which never waits. A lesser one may see them a moment before that opens. */
  superseded: { ms: 10 * SECOND_MS, causes: ['two_qnetds', 'split_brain'] },
  /** A node that shuts down or boots looks like this for some seconds. */
  crash: { ms: 30 * SECOND_MS, causes: ['node_down', 'link_cut', 'corosync_hung', 'node_missed_change'] },
  interruption: {
    ms: 2 * MINUTE_MS + RETURN_MS,
    causes: [
      // The line or the router is away, or has a new address. At first, a power cut looks the same.
      'site_dark',
      'tunnel_absent',
      'port_blocked',
      'address_changed',
      'device_disconnected',
      'name_not_resolved',
      'handshake_stalls',
      'firewall_may_drop_nodes',
      // A daemon is restarted or upgraded.
      'corosync_stopped',
      'pve_cluster_stopped',
      'device_stopped',
      'device_hung',
      'qnetd_stopped',
      'qnetd_hung',
      // The arbiter reboots.
      'arbiter_down',
      'arbiter_unreadable',
      'arbiter_clock_wrong',
      // Any of these, before all hosts have been read.
      'views_differ',
      'reason_unknown',
    ],
  },
  /** The votes may be fine. It is counted apart, because tunnels and SSH return later than the votes do. */
  unseen: {
    ms: 2 * MINUTE_MS + RETURN_MS,
    causes: [
      'umpire_cut_off',
      'not_read_yet',
      'site_unreachable',
      'node_unreachable',
      'node_unreadable',
      'ssh_refused',
      'pve_login_refused',
      'jump_host_failed',
      'arbiter_jump_host_failed',
      'only_tunnel_absent',
      'tunnel_stalls',
      'tunnel_contested',
      'tunnel_server_down',
      'tunnel_port_blocked',
    ],
  },
  shutdown: { ms: 10 * MINUTE_MS + RETURN_MS, causes: ['node_shut_down'] },
  /** Proxmox VE may freeze the guests of a node that reboots. */
  planned: { ms: 10 * MINUTE_MS + RETURN_MS, causes: ['guests_frozen', 'job_running'] },
  /** A conformance check may run during any of the events above, so it is repeated before a message is sent. */
  unconfirmed: { ms: CONFIRM_AFTER_MS + 4 * MINUTE_MS, causes: ['not_conformant'] },
  /** Nodes are patched one after the other, and careful people wait in between. */
  patching: { ms: DAY_MS, causes: ['versions_differ'] },
} as const satisfies Record<string, { ms: number; causes: readonly CauseCode[] }>;

type Kind = keyof typeof ALLOWANCES | 'none';

const KINDS = new Map<CauseCode, Kind>(
  Object.entries(ALLOWANCES).flatMap(([kind, { causes }]) => causes.map((code) => [code, kind as Kind] as const)),
);

/** Counts the allowance of one kind of event on one host, so that a second fault is treated as if it were alone. */
export interface Timer {
  readonly kind: Kind;
  /** null if no single host is at fault. */
  readonly host: string | null;
  readonly since: Instant;
  /** The host shows something else now. If this kind returns before the host is well, it gets no new allowance. */
  readonly isDormant: boolean;
}

type Event = Pick<Timer, 'kind' | 'host'>;

const isSame = (one: Event, other: Event): boolean => one.kind === other.kind && one.host === other.host;

/** A lost quorum and two votes never wait, whatever has caused them. */
const eventsIn = ({ key, causes }: Assessment): Event[] => {
  if (key.startsWith(KEYS.quorum(''))) return [{ kind: 'none', host: null }];
  const all = causes.flatMap(({ code, culprits }) =>
    (culprits.length > 0 ? culprits : [null]).map((host) => ({ kind: KINDS.get(code) ?? 'none', host })),
  );
  return all.filter((event, at) => all.findIndex((other) => isSame(event, other)) === at);
};

/** Whether the timer of an event that no longer shows is still needed. */
const outlasts = ({ kind, host }: Timer, events: readonly Event[]): boolean => {
  if (kind === 'crash' || kind === 'superseded' || kind === 'none') return false;
  // A node that was shut down passes through the same causes again when it boots.
  if (events.some((event) => isSame(event, { kind: 'shutdown', host }))) return false;
  return events.some((event) => event.host === host) || events.every((event) => event.host === null);
};

/** The timers that run with this assessment. Idempotent. @param start for those that are new */
export const timersFor = (assessment: Assessment, before: readonly Timer[], start: Instant): Timer[] => {
  const events = eventsIn(assessment);
  // A shutdown begins when the first daemon stops.
  const continues = (event: Event, timer: Timer): boolean =>
    event.kind === 'shutdown' ? timer.host === event.host : isSame(event, timer);
  const running = events.map((event) => {
    const since = earliestOf(before.filter((timer) => continues(event, timer)).map((timer) => timer.since));
    return { ...event, since: since ?? start, isDormant: false };
  });
  const others = before.filter((timer) => !events.some((event) => isSame(event, timer)) && outlasts(timer, events));
  // A node is not back before it is well, so the time for its shutdown keeps running.
  return [...running, ...others.map((timer) => ({ ...timer, isDormant: timer.kind !== 'shutdown' }))];
};

/** After the clock was set back, an allowance is counted from now. */
export const notAfter = (timers: readonly Timer[], now: Instant): Timer[] =>
  timers.map((timer) => ({ ...timer, since: instant(Math.min(timer.since, now)) }));

/** When the first allowance ends; null without a timer. */
export const dueAt = (timers: readonly Timer[]): Instant | null =>
  earliestOf(
    timers
      .filter(({ isDormant }) => !isDormant)
      .map(({ kind, since }) => plus(since, kind === 'none' ? 0 : ALLOWANCES[kind].ms)),
  );
