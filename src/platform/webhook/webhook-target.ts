import { lookup } from 'node:dns/promises';
import { isIP } from 'node:net';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { WebhookUrl } from '../../kernel/webhook-url.ts';
import { withinMs } from '../clock/within.ts';
import { AllowedRanges, isPublicAddress } from './addresses.ts';

export interface HostAddress {
  readonly address: string;
  readonly family: number;
}

/** Resolves every address of a name; rejects if there is none. */
export type Resolve = (host: string) => Promise<readonly HostAddress[]>;

/** getaddrinfo(3), as every other program on this machine resolves names. */
export const systemResolve: Resolve = (host) => lookup(host, { all: true, order: 'verbatim' });

/** How long to wait for a resolver. */
const RESOLVE_MS = 5_000;

/** A URL with the only addresses that may be connected to. */
export interface WebhookTarget {
  readonly url: WebhookUrl;
  readonly addresses: readonly HostAddress[];
}

/** Decides where webhooks may go. */
export class WebhookTargets {
  readonly #allowed: AllowedRanges;
  readonly #resolve: Resolve;
  readonly #resolveMs: number;

  /** @param allowed the ranges of `UMPIRE_WEBHOOK_ALLOW`, in CIDR */
  constructor(allowed: readonly string[], resolve: Resolve = systemResolve, resolveMs = RESOLVE_MS) {
    this.#allowed = new AllowedRanges(allowed);
    this.#resolve = resolve;
    this.#resolveMs = resolveMs;
  }

  /**
   * Resolves the host once. All its addresses must be public, because a single internal one is enough for an attack. The sender connects
   * to these addresses without resolving the name again, so a changed DNS answer has no effect.
   * @param mayBeInside whether `UMPIRE_WEBHOOK_ALLOW` applies; not for webhooks that a customer's own token created
   * @returns `webhook_host_unknown`, `webhook_target_refused` or `webhook_needs_tls`; none of them names an address, so that nobody can
   *   explore the internal network with webhooks
   */
  async find(url: WebhookUrl, mayBeInside: boolean): Promise<Result<WebhookTarget>> {
    const addresses = await this.#addressesOf(url.host);
    if (addresses.length === 0) {
      return fail(error('webhook_host_unknown', 'url'));
    }
    const isInside = ({ address }: HostAddress) => mayBeInside && this.#allowed.has(address);
    if (!addresses.every((one) => isInside(one) || isPublicAddress(one.address))) {
      return fail(error('webhook_target_refused', 'url'));
    }
    // Unencrypted webhooks are allowed only where the MSP has said so.
    if (!url.isTls && !addresses.every(isInside)) {
      return fail(error('webhook_needs_tls', 'url'));
    }
    return succeed({ url, addresses });
  }

  async #addressesOf(host: string): Promise<readonly HostAddress[]> {
    const family = isIP(host);
    if (family !== 0) return [{ address: host, family }];
    return withinMs(this.#resolveMs, this.#resolve(host)).catch(() => []);
  }
}
