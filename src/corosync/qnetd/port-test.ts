/** Why a node cannot open a connection. */
export type ConnectFailure = 'timed-out' | 'refused' | 'no-route' | 'not-resolved' | 'not-permitted';

/** The result of testing from a node whether it can connect to qnetd's port. */
export type PortTest =
  | { readonly result: 'connected' | 'loopback' | 'unclear' | Exclude<ConnectFailure, 'timed-out'> }
  | { readonly result: 'timed-out'; readonly sourcePorts: readonly number[] };

/** The words of strerror(3) and gai_strerror(3) in the C locale, and of Perl's IO::Socket::IP. */
const FAILURES: readonly (readonly [RegExp, ConnectFailure])[] = [
  [/timed out/i, 'timed-out'],
  [/Connection refused|Connection reset/, 'refused'],
  [/No route to host|is unreachable|is down|Cannot assign requested address|family not supported/, 'no-route'],
  [/service not known|name resolution|No address associated/, 'not-resolved'],
  [/Operation not permitted|Permission denied/, 'not-permitted'],
];

/** @returns null if the error is none of the usual ones */
export const connectFailureIn = (error: string): ConnectFailure | null =>
  FAILURES.find(([words]) => words.test(error))?.[1] ?? null;

const MAX_CHARACTERS = 200;

/** Parses the output of `try-port.sh`. Only its last line counts, because a login shell may print a greeting. */
export const readPortTest = (printed: string): PortTest => {
  const line = printed.trimEnd().slice(-MAX_CHARACTERS).split('\n').at(-1) ?? '';
  if (line === 'connected' || line === 'loopback') return { result: line };
  if (line === 'unresolved') return { result: 'not-resolved' };
  if (/^timeout( \d{1,5})+$/.test(line))
    return { result: 'timed-out', sourcePorts: line.split(' ').slice(1).map(Number) };
  const failure = line.startsWith('failed ') ? connectFailureIn(line) : null;
  return failure === 'timed-out' ? { result: failure, sourcePorts: [] } : { result: failure ?? 'unclear' };
};
