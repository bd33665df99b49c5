import * as fc from 'fast-check';
import type { Routine } from '../../../src/platform/ssh/script.ts';
import { INTRUSION } from './stolen-login.ts';

/** Looks like an NSS database, so that a script that is led there has something to change. */
export const VICTIM = '/etc/victim';

const ID = /[0-9a-f-]{36}(?![0-9a-f])/g;
const LIVE = '/etc/corosync/qdevice/net/nssdb';

const HOSTILE = [
  `$(${INTRUSION})`,
  `\`${INTRUSION}\``,
  `'; ${INTRUSION}; '`,
  `"; ${INTRUSION}; "`,
  `a[$(${INTRUSION})]`,
  `\n${INTRUSION}\n`,
  `\n-L -n x -o /root/intruded\n`,
  `" -o /root/intruded -n "`,
  `x/e ${INTRUSION}`,
  `"; system("${INTRUSION}"); "`,
  `|${INTRUSION}|`,
  '-oProxyCommand=touch /root/intruded',
  '--output=/root/intruded',
  '../../root/intruded',
  '/root/intruded',
  VICTIM,
  `${LIVE}/../../../../victim`,
  `${LIVE}.umpire-/../../../../victim`,
  '/',
  '*',
  'sshd.service',
  '\0',
  '',
];

export interface HostileCall {
  readonly arguments: string;
  readonly data: string;
}

export interface Known {
  readonly installation: string;
  /** Of jobs, among them the one that built the live database. With so few, later calls find what earlier ones have left. */
  readonly ids: readonly string[];
  readonly certificates: readonly string[];
}

/** Arguments that the gate lets through, with the right installation and a fence that no later call falls behind. */
const permitted = ({ arguments: pattern }: Routine, { installation, ids }: Known): fc.Arbitrary<string> =>
  fc
    .tuple(
      fc.stringMatching(new RegExp(`^(?:${pattern})$`)),
      fc.iterator(fc.constantFrom(...ids), { minLength: Infinity }),
    )
    .map(([text, picks]) =>
      text
        .replaceAll(new RegExp(`(?<=umpire-)${ID.source}`, 'g'), () => picks.next().value as string)
        .replace(/^((?:cluster|instance)-[^;]+);\d+;[^;]+/, `$1;1;${installation}`),
    );

/** The same with one argument replaced by something hostile, or extended by it. */
const damaged = (args: fc.Arbitrary<string>): fc.Arbitrary<string> =>
  fc.tuple(args, fc.nat(), fc.constantFrom(...HOSTILE), fc.boolean()).map(([text, place, hostile, isAdded]) => {
    const words = text.split(';');
    const at = place % (words.length + 1);
    return words.toSpliced(at, 1, (isAdded ? (words[at] ?? '') : '') + hostile).join(';');
  });

const data = ({ certificates }: Known): fc.Arbitrary<string> => {
  const certificate = fc.constantFrom(...certificates);
  const cut = fc.tuple(certificate, fc.nat(400), fc.constantFrom(...HOSTILE));
  const value = fc.oneof(
    certificate,
    cut.map(([pem, at, hostile]) => pem.slice(0, at) + hostile + pem.slice(at)),
    fc.constantFrom(...HOSTILE),
  );
  const other = fc.constantFrom(
    '',
    `BASH_ENV='$(${INTRUSION})'\n`,
    `PERL5OPT='-Mx;\`${INTRUSION}\`'\n`,
    `${INTRUSION}\n`,
  );
  return fc
    .tuple(other, value, value)
    .map(([first, ca, own]) => `${first}PAYLOAD_CA='${ca}'\nPAYLOAD_CERTIFICATE='${own}'\n`);
};

/** `count` calls that the gate has to let through, and as many that it may refuse. */
export const hostileCalls = async (
  routine: Routine,
  known: Known,
  count: number,
): Promise<Record<'permitted' | 'damaged', HostileCall[]>> => {
  const sample = (args: fc.Arbitrary<string>): Promise<HostileCall[]> =>
    fc.sample(fc.record({ arguments: args, data: data(known) }), { seed: 41, numRuns: count });
  return {
    permitted: await sample(permitted(routine, known)),
    damaged: await sample(damaged(permitted(routine, known))),
  };
};
