import { standardRanges } from '../../kernel/ip-range.ts';
import { builderOf, QNETD_PORT } from '../qnetd/nss.ts';
import { answer, type Sections } from './sections.ts';

/** An instance that starts at boot, with a database that a job has built. */
export interface InstanceTrace {
  readonly isShared: boolean;
  readonly port: number;
  readonly jobId: string;
  /** Another port that leads to it, and from where. */
  readonly redirect: { readonly port: number; readonly sources: readonly string[] } | null;
  /** What its firewall admits, and from where this service has logged in; null if its port is open to all. */
  readonly firewall: { readonly admitted: readonly string[]; readonly service: readonly string[] } | null;
}

/** The output of look-traces.sh. */
export interface Traces {
  /** The highest fencing number that the host has seen since it booted, by the subject of the lease. */
  readonly fences: ReadonlyMap<string, number>;
  /** null if they could not be read. */
  readonly instances: readonly InstanceTrace[] | null;
}

const FENCE = /^\/run\/umpire\/([a-z]+-[0-9a-f-]{36})\.fence:(\d{1,15})$/gm;
const INSTANCE = /^(stock|\d{4,5}) (.*)$/gm;
/** One line for each IP version. */
const REDIRECT = /^(\d{4,5}) (\d{1,4}) (\S+)$/gm;
const ADMITTED = /^\/etc\/umpire-firewall\/(\d{4,5})\.nft:# (\S*)$/gm;

const redirectTo = (port: number, listed: string): InstanceTrace['redirect'] => {
  const rules = [...listed.matchAll(REDIRECT)].filter(([, to]) => Number(to) === port);
  const sources = standardRanges(rules.flatMap(([, , , ranges = '']) => ranges.split(',')));
  return sources.length > 0 ? { port: Number(rules[0]?.[2]), sources } : null;
};

const firewallOf = (port: number, sections: Sections): InstanceTrace['firewall'] => {
  const lines = [...(answer(sections, 'firewalls') ?? '').matchAll(ADMITTED)].filter(([, of]) => Number(of) === port);
  if (lines.length === 0) return null;
  const service = standardRanges([(answer(sections, 'service') ?? '').trim()]);
  return { admitted: standardRanges(lines.map(([, , range = '']) => range)), service };
};

export const tracesOf = (sections: Sections): Traces => {
  const fences = [...(answer(sections, 'fences') ?? '').matchAll(FENCE)];
  const listed = answer(sections, 'instances');
  const redirects = answer(sections, 'redirects') ?? '';
  const instances = [...(listed ?? '').matchAll(INSTANCE)].flatMap(([, key, database = '']) => {
    const jobId = builderOf(database);
    const port = key === 'stock' ? QNETD_PORT : Number(key);
    const rules = { redirect: redirectTo(port, redirects), firewall: firewallOf(port, sections) };
    return jobId === null ? [] : [{ isShared: key === 'stock', port, jobId, ...rules }];
  });
  return {
    fences: new Map(fences.map(([, subject = '', fence]) => [subject, Number(fence)])),
    instances: listed === null ? null : instances,
  };
};
