import { lookup, Resolver } from 'node:dns/promises';
import { isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { AboutCopy } from '../../kernel/standby-copy.ts';

/** Where a name that nodes dial leads now. */
export interface FoundName {
  readonly name: string;
  readonly addresses: readonly string[];
  readonly isHere: boolean;
  /** Where it has to lead. */
  readonly standbyAddress: string;
}

/** Nodes ask DNS, so /etc/hosts of this server counts only for a name that DNS does not know. */
const addressesOf = async (name: string): Promise<string[]> => {
  if (isIP(name)) return [name];
  const resolver = new Resolver({ timeout: 2_000, tries: 1 });
  const answers = await Promise.all([resolver.resolve4(name).catch(() => []), resolver.resolve6(name).catch(() => [])]);
  if (answers.flat().length > 0) return answers.flat();
  return (await lookup(name, { all: true }).catch(() => [])).map(({ address }) => address);
};

export const lookUpName = async (name: string, { standbyAddress }: AboutCopy): Promise<FoundName> => {
  const [addresses, outside] = await Promise.all([addressesOf(name), addressesOf(standbyAddress)]);
  const own = Object.values(networkInterfaces()).flatMap((entries) => entries ?? []);
  const here = [...outside, ...own.filter(({ internal }) => !internal).map(({ address }) => address)];
  const isHere = addresses.length > 0 && addresses.every((address) => here.includes(address));
  return { name, addresses, isHere, standbyAddress: outside.join(', ') || standbyAddress };
};

export const nameText = ({ name, addresses, isHere, standbyAddress }: FoundName): string => {
  if (isHere) return `${name} points here.`;
  if (isIP(name))
    return `This server does not have the address ${name}. Move it here now, unless a router leads it here.`;
  const now = addresses.length > 0 ? `, but to ${addresses.join(', ')}` : '';
  return `${name} does not point here yet${now}. Point it at ${standbyAddress} now.`;
};
