import { type Finding, error, fail, succeed, type Result } from './finding.ts';
import { addressText, ipAddress } from './ip-address.ts';

/**
 * Validated names. Every name in a command line, a certificate or a configuration file has one of these types, and only these functions
 * create them.
 */
type Branded<Name extends string> = string & { readonly __brand: Name };

/** Corosync's `totem.cluster_name`, which is also the CN of each client certificate of that cluster. */
export type ClusterName = Branded<'ClusterName'>;
/** A DNS name or an IP address, without a port. */
export type HostAddress = Branded<'HostAddress'>;
/** A login name on a node or an arbiter. */
export type UserName = Branded<'UserName'>;
/** OpenSSH's form: `SHA256:` and 43 characters of unpadded base64. */
export type HostKeyFingerprint = Branded<'HostKeyFingerprint'>;
/** Corosync's `nodelist.node.nodeid`, 1 to 4294967295. */
export type NodeId = number & { readonly __brand: 'NodeId' };

/** Creates the function that validates one kind of name. */
const matching =
  <Name extends string>(pattern: RegExp, invalid: Finding) =>
  (text: string): Result<Name> =>
    pattern.test(text) ? succeed(text as Name) : fail(invalid);

/**
 * A cluster's name. NSS compares it to the certificate's CN as a host name: without regard to case, with wildcards
 * (`CERT_VerifyCertName`), while qnetd keys clusters by exact bytes. So `.` and `*` are not allowed, and names are
 * unique without regard to case: compare with `sameClusterName`.
 */
export const clusterName = matching<ClusterName>(
  /^[A-Za-z0-9][A-Za-z0-9_-]{0,62}$/,
  error('invalid_cluster_name', 'name'),
);

/** The form in which names are compared and must be unique. */
export const foldClusterName = (name: ClusterName): string => name.toLowerCase();
export const sameClusterName = (a: ClusterName, b: ClusterName): boolean => foldClusterName(a) === foldClusterName(b);

const DNS_NAME = /^(?=.{1,253}$)(?!-)[A-Za-z0-9-]{1,63}(?<!-)(\.(?!-)[A-Za-z0-9-]{1,63}(?<!-))*$/;

/** Resolvers read such a name as an IPv4 address in an unusual notation (WHATWG URL, 3.5, "ends in a number"). */
const ENDS_IN_NUMBER = /(^|\.)(\d+|0x[0-9a-f]*)$/i;

/** An address in its usual notation: without a final dot, in lower case, `xn--…` for other letters, IPv6 as in RFC 5952. */
export const usualAddress = (written: string): string => {
  const text = written
    .trim()
    .toLowerCase()
    .replace(/(?<=[^.\d])\.$/, '');
  const ip = ipAddress(text);
  if (ip) return addressText(ip);
  const isInternational = /^[\p{L}\p{M}\d.-]+$/u.test(text) && /[^ -~]/.test(text);
  return isInternational && URL.canParse(`http://${text}`) ? new URL(`http://${text}`).hostname : text;
};

/** Whether a valid address has to be looked up. */
export const isDnsName = (address: string): boolean => ipAddress(address) === null;

/** A host's address: a DNS name, an IPv4 address or an IPv6 address without brackets or zone. Lower-cased. */
export const hostAddress = (text: string): Result<HostAddress> => {
  const valid = ipAddress(text) !== null || (!ENDS_IN_NUMBER.test(text) && DNS_NAME.test(text));
  return valid ? succeed(text.toLowerCase() as HostAddress) : fail(error('invalid_address', 'address'));
};

/** A login name of POSIX's portable characters, or `user@domain` as a directory service has it. */
export const userName = matching<UserName>(/^[A-Za-z0-9_][A-Za-z0-9_.@-]{0,63}$/, error('invalid_user', 'user'));

/** A host key's fingerprint as `ssh-keygen -lf` prints it. */
export const hostKeyFingerprint = matching<HostKeyFingerprint>(
  /^SHA256:[A-Za-z0-9+/]{43}$/,
  error('invalid_fingerprint', 'hostKeyFingerprint'),
);

/** @returns null if the number is not a valid node id */
export const nodeId = (value: number): NodeId | null =>
  Number.isInteger(value) && value >= 1 && value <= 0xffff_ffff ? (value as NodeId) : null;
