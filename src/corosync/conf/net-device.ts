import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { HostAddress } from '../../kernel/names.ts';
import { DEFAULT_PORT } from './read-device.ts';
import { item, type Style } from './rewrite.ts';
import type { Section } from './tree.ts';

/**
 * The device that the service writes. TLS is always required: with `on`, an attacker in the middle can turn it off
 * (qdevice-net-msg-received.c:check_tls_compatibility).
 *
 * For ffsplit the device has one vote, which the algorithm insists on (qdevice-net-algo-ffsplit.c); for lms votes
 * stays unwritten, so that votequorum gives it one less than there are nodes, today and after a node joins.
 */
export type NetDevice = { readonly host: HostAddress; readonly port: number; readonly tls: 'required' } & (
  | { readonly algorithm: 'ffsplit'; readonly votes: 1 }
  | { readonly algorithm: 'lms'; readonly votes: null }
);

/**
 * @param port 1 to 65535; the default, 5403, is left out of the file
 * @returns the device for an algorithm, with the votes that belong to it
 */
export const netDevice = (
  host: HostAddress,
  algorithm: NetDevice['algorithm'],
  port: number = DEFAULT_PORT,
): Result<NetDevice> => {
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    return fail(error('device_port_not_allowed', 'port', { port }));
  }
  const arbiter = { host, port, tls: 'required' } as const;
  return succeed(
    algorithm === 'ffsplit' ? { ...arbiter, algorithm, votes: 1 } : { ...arbiter, algorithm, votes: null },
  );
};

/**
 * The device as a section, indented like the section it goes into. The keys are in alphabetical order, as Proxmox
 * VE writes them (PVE/Corosync.pm:write_conf), so its tools leave them where they are.
 */
export const deviceSection = ({ algorithm, host, port, tls, votes }: NetDevice, style: Style): Section => {
  const net = { algorithm, host, tls, ...(port !== DEFAULT_PORT && { port }) };
  const values: PathValue[] = [
    [['model'], 'net'],
    ...Object.entries(net).map(([key, value]): PathValue => [['net', key], String(value)]),
  ];
  return sectionOf('device', votes === null ? values : [...values, [['votes'], String(votes)]], style);
};

type PathValue = readonly [path: readonly string[], value: string];

/** A section with these values in alphabetical order, and with the subsections that their paths name. */
export const sectionOf = (name: string, values: readonly PathValue[], style: Style): Section => {
  const { indent, unit, lineEnd } = style;
  const inner = { ...style, indent: indent + unit };
  const byKey = [...Map.groupBy(values, ([path]) => path[0] ?? '')].toSorted(([a], [b]) => (a < b ? -1 : 1));
  const entries = byKey.map(([key, own]) => {
    const below = own.map(([path, value]): PathValue => [path.slice(1), value]);
    const [path, value] = below[0] ?? [[], ''];
    return path.length === 0 ? item(key, value, inner) : sectionOf(key, below, inner);
  });
  return { kind: 'section', name, opening: `${indent}${name} {${lineEnd}`, entries, closing: `${indent}}${lineEnd}` };
};
