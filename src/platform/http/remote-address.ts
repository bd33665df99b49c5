import type { Request } from 'express';
import ipaddr from 'ipaddr.js';
import type { AllowedRanges } from '../outgoing/addresses.ts';
import { withoutMapping } from '../../kernel/ip-address.ts';

/** The address of the client: the last one in front of the trusted proxies. */
export const remoteAddressOf = (request: Request): string =>
  withoutMapping(request.ip ?? request.socket.remoteAddress ?? '');

/**
 * Whether a request comes from one of these addresses. A request through an untrusted proxy could come from anywhere, so it never does.
 * `Forwarded` (RFC 7239) is not supported.
 */
export const cameFrom = (request: Request, ranges: AllowedRanges): boolean => {
  const isForwarded = ['forwarded', 'x-forwarded-for'].some((name) => request.header(name) !== undefined);
  const address = remoteAddressOf(request);
  if ((isForwarded && request.ips.length === 0) || !ipaddr.isValid(address)) return false;
  return ranges.has(ipaddr.process(address).toString());
};

/** What to lock out after wrong tokens. For IPv6 the /64 network, because one client has 2^64 addresses in it. */
export const networkOf = (address: string): string => {
  if (!ipaddr.isValid(address)) return address;
  const parsed = ipaddr.process(address);
  if (!(parsed instanceof ipaddr.IPv6)) return parsed.toString();
  return `${parsed.parts
    .slice(0, 4)
    .map((part) => part.toString(16))
    .join(':')}::/64`;
};
