import type { AdmissionLimits } from '../admission.ts';

/* All that the listener and the service say to each other. The service also opens streams, by the number of a call. Bytes are in base64. */

/** A caller's signed request to log in. The service checks it each time, so the listener cannot speak for a caller that it has not heard. */
export interface LoginRequest {
  readonly user: string;
  readonly key: string;
  readonly sessionId: string;
  readonly signature: string;
  readonly remoteAddress: string;
}

export type CallerKind = 'node' | 'invited';

export interface ListenerAnswer {
  readonly ok: boolean;
  /** For standard output, or else for standard error. */
  readonly text: string;
  /** If it is not ok; 1 by default. */
  readonly exitCode?: number;
}

export interface ListenerRequests {
  /** Sets the public host key for the key exchanges from now on. */
  readonly offer: string;
  /** Without a host, on all addresses. @returns the ports and the listener's user id, or the code of the error */
  readonly listen: {
    readonly host: string | undefined;
    readonly port: number;
    readonly formerPorts?: readonly number[];
    readonly limits: AdmissionLimits;
  };
}

export interface ListenerNotices {
  /** Ends a call. */
  readonly close: number;
}

export interface ServiceRequests {
  /** The hash of a key exchange. @returns the host key's signature */
  readonly sign: string;
  /** @returns the `CallerKind`, or null for a stranger */
  readonly admit: LoginRequest;
  /** A node offers its tunnel. @returns true if it is accepted */
  readonly tunnel: { readonly login: LoginRequest; readonly call: number };
  /** An invited host runs its command. @returns the `Answer` */
  readonly run: { readonly login: LoginRequest; readonly command: string };
}

export interface ServiceNotices {
  /** The call of a tunnel has ended. */
  readonly ended: number;
  /** The key exchange with this address does not end. */
  readonly stalls: string;
}
