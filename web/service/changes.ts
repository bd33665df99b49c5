import { umpire, type Event } from './umpire.ts';

export type Change = Extract<Event, { event: 'changed' }>['data'] | 'anything';

type Message =
  | { readonly kind: 'who-leads' | 'leaving' }
  | { readonly kind: 'leading'; readonly term: number }
  | { readonly kind: 'change'; readonly change: Change };

/** `own`: the user has just changed something. */
type Listener = (change: Change | 'own') => void;

const BEAT_MS = 2_000;
const MISSED_MS = 5_000;
const ANSWER_MS = 300;

const listeners = new Set<Listener>();

export const onChange = (listener: Listener): (() => void) => {
  listeners.add(listener);
  return () => void listeners.delete(listener);
};

const announce: Listener = (change) => listeners.forEach((listener) => listener(change));

/** After an action of the user, whose result should not wait for the stream. */
export const readAgain = (): void => announce('own');

/**
 * Over HTTP/1.1 a browser opens six connections to a host, so a seventh tab with its own stream would hang. One tab therefore leads and
 * tells the others. Web Locks would be simpler, but they exist only over TLS.
 * @returns a function that stops it
 */
export const followChanges = (): (() => void) => {
  const tabs = new BroadcastChannel('umpire');
  const tell = (message: Message): void => tabs.postMessage(message);
  let stream: AbortController | null = null;
  let term = 0;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const share = (change: Change): void => {
    announce(change);
    tell({ kind: 'change', change });
  };

  const read = async ({ signal }: AbortController): Promise<void> => {
    const onConnection = (): void => share('anything');
    const events = umpire.events.follow({ detail: 'id', others: 'resync' }, { signal, onConnection });
    for await (const { event, data } of events) share(event === 'changed' || event === 'deleted' ? data : 'anything');
  };

  const follow = (takeOverInMs: number): void => {
    stream?.abort();
    stream = null;
    clearTimeout(timer);
    timer = setTimeout(lead, takeOverInMs);
  };

  const beat = (): void => {
    tell({ kind: 'leading', term });
    clearTimeout(timer);
    timer = setTimeout(beat, BEAT_MS);
  };

  /** Of two leaders, the later one stays. The fraction decides between two that began together. */
  const lead = (): void => {
    const own = (stream = new AbortController());
    term = Math.floor(term) + 1 + Math.random();
    beat();
    read(own).catch(() => stream === own && follow(MISSED_MS));
  };

  tabs.onmessage = ({ data: message }: MessageEvent<Message>) => {
    if (message.kind === 'change') announce(message.change);
    else if (message.kind === 'leading' && (!stream || message.term > term)) {
      term = message.term;
      follow(MISSED_MS);
    } else if (stream) beat();
    else if (message.kind === 'leaving') follow(Math.random() * ANSWER_MS);
  };

  const leave = (): void => {
    if (stream) tell({ kind: 'leaving' });
    follow(MISSED_MS);
  };
  addEventListener('pagehide', leave);
  tell({ kind: 'who-leads' });
  follow(ANSWER_MS);

  return () => {
    leave();
    clearTimeout(timer);
    removeEventListener('pagehide', leave);
    tabs.close();
  };
};
