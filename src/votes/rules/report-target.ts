import { error, fail, succeed, warning, type Result } from '../../kernel/finding.ts';
import { hostAddress, type HostAddress } from '../../kernel/names.ts';

/** Where agents send their reports. */
export interface ReportTarget {
  /** Without a trailing slash. It is written to a curl configuration file and contains nothing that needs quoting there. */
  readonly url: string;
  /** False for http: others on the network can then read the token. */
  readonly isEncrypted: boolean;
}

const FIELD = 'options.reportTo';

const URL_FORM =
  /^(?<scheme>https?):\/\/(?:\[(?<ipv6>[0-9A-Fa-f:.]+)\]|(?<host>[A-Za-z0-9.-]+))(?<port>:\d{1,5})?(?<path>(?:\/[A-Za-z0-9._~-]+)*)\/?$/;

/** Addresses that are not routed on the internet (RFC 1918, RFC 4193, RFC 3927, loopback). */
const PRIVATE_RANGE = /^(10\.|127\.|169\.254\.|192\.168\.|172\.(1[6-9]|2\d|3[01])\.|f[cd][0-9a-f]{2}:|fe80:|::1$)/;
/** `hostAddress` has already refused names that consist only of digits and dots. */
const IP = /^[\d.]+$|:/;
const isPrivate = (address: HostAddress): boolean => IP.test(address) && PRIVATE_RANGE.test(address);

/**
 * Parses the URL at which nodes reach the service: `https://umpire.example.net`, perhaps with a port or a path. Plain http is only allowed
 * to a private IP address, for a management network or a tunnel.
 */
export const reportTarget = (text: string): Result<ReportTarget> => {
  const { scheme, ipv6, host, port = '', path = '' } = URL_FORM.exec(text)?.groups ?? {};
  const address = hostAddress(ipv6 ?? host ?? '');
  if (scheme === undefined || !address.ok || Number(port.slice(1)) > 65_535)
    return fail(error('invalid_report_target', FIELD));
  const isEncrypted = scheme === 'https';
  if (!isEncrypted && !isPrivate(address.value)) return fail(error('report_target_in_the_open', FIELD));
  const url = `${scheme}://${ipv6 === undefined ? address.value : `[${address.value}]`}${port}${path}`;
  return succeed(
    { url, isEncrypted },
    isEncrypted ? [] : [warning('report_target_in_clear', FIELD, { address: address.value })],
  );
};

/** Where the agents of a cluster send their reports. */
export const readingsUrl = ({ url }: Pick<ReportTarget, 'url'>, clusterId: string): string =>
  `${url}/v1/clusters/${clusterId}/readings`;
