import { quoted } from './shell-word.ts';

/** A request to the service's own API. */
export interface ApiRequest {
  readonly method: 'POST' | 'PATCH' | 'DELETE';
  readonly path: string;
  readonly body: Readonly<Record<string, unknown>>;
}

/** A remedy with its real values: the terminal shows the command, the page a button, and programs send the request. */
export interface Action {
  /** Can be pasted into a shell as it is. */
  readonly command: string;
  /** The names of the hosts on which root runs the command; empty for the `umpire` command. */
  readonly hosts: readonly string[];
  /** Does the same as the command; null if the service cannot do it, or needs more from the user. */
  readonly request: ApiRequest | null;
}

export const onHosts = (hosts: readonly string[], command: string): Action => ({ command, hosts, request: null });

export const umpireCommand = (words: readonly string[], request: ApiRequest | null = null): Action => ({
  command: ['umpire', ...words.map(quoted)].join(' '),
  hosts: [],
  request,
});

export const jobRequest = (kind: string, target: Readonly<Record<string, unknown>>): ApiRequest => ({
  method: 'POST',
  path: '/v1/jobs',
  body: { kind, ...target },
});
