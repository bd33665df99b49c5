import { addressText, ipAddress } from '../../kernel/ip-address.ts';
import { answer, listing, type Sections } from '../facts/sections.ts';

/** One attempt to connect. Its packet is sent again until it is answered. */
export interface ConnectionAttempt {
  readonly address: string;
  readonly sourcePort: number;
  /** When its first and last packets arrived, counted from the start of the observation. */
  readonly firstSecond: number;
  readonly lastSecond: number;
}

/** Who tried to connect to a port during a few seconds. */
export interface PortTraffic {
  readonly attempts: readonly ConnectionAttempt[];
  /** The addresses and ranges that the port's firewall admits; null if its rules are not loaded. */
  readonly admitted: readonly string[] | null;
}

const ATTEMPT = /^([0-9a-f.:]{2,45}) (\d{1,5}) (\d{1,3}) (\d{1,3})$/;

const attemptIn = (line: string): ConnectionAttempt | null => {
  const [, text = '', port, first, last] = ATTEMPT.exec(line) ?? [];
  const address = ipAddress(text);
  if (address === null) return null;
  return {
    address: addressText(address),
    sourcePort: Number(port),
    firstSecond: Number(first),
    lastSecond: Number(last),
  };
};

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line !== '');

/** Parses the output of `watch-port.sh`. @returns null unless all of it is understood */
export const portTraffic = (sections: Sections): PortTraffic | null => {
  const loaded = answer(sections, 'loaded');
  const printed = answer(sections, 'attempts');
  const admitted = answer(sections, 'admitted');
  if (printed === null || admitted === null || (loaded !== 'yes' && loaded !== 'no')) return null;
  if (printed !== listing(sections, 'attempts').trim()) return null;
  const attempts = linesOf(printed).map(attemptIn);
  if (!attempts.every((attempt) => attempt !== null)) return null;
  return { attempts, admitted: loaded === 'yes' ? linesOf(admitted) : null };
};
