import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { readConnections, type TcpConnection } from '../../../src/corosync/tools/ss.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const RECORDED = readFileSync(new URL('../../unit/corosync/tools/recorded-ss.txt', import.meta.url), 'utf8');
const SEEDS = textSeeds(
  [RECORDED, '0 0 10.0.0.2%eth0:5410 10.0.0.9:40000\n\t cubic rtt:1.5e+06/2 data_segs_out:7 retrans:1/2\n'],
  [' rtt:', ' retrans:0/', ' data_segs_out:', '\n\t', 'e+06', '%', '[', ']:'],
);

const numberAfter = (label: RegExp, line: string): number => Number(label.exec(line)?.[1] ?? 0);

const violationIn = (connection: TcpConnection, ends = '', figures = ''): string | null => {
  const { localPort, peerAddress, peerPort, roundTripMs, sent, retransmitted } = connection;
  const isPrinted = (peer: string): boolean => ends.trimEnd().endsWith(` ${peer}:${peerPort}`);
  return firstViolation(
    ['something other than an address', () => isIP(peerAddress) !== 0],
    ['another peer', () => isPrinted(peerAddress) || isPrinted(`[${peerAddress}]`)],
    ['another local port', () => ends.includes(`:${localPort} `)],
    ['another round trip', () => numberAfter(/ rtt:([^/]+)/, figures) === (roundTripMs ?? 0)],
    ['another number of segments', () => numberAfter(/ data_segs_out:(\S+)/, figures) === sent],
    ['another number of retransmissions', () => numberAfter(/ retrans:\d+\/(\S+)/, figures) === retransmitted],
  );
};

const connections: Target<string, readonly TcpConnection[] | null> = {
  name: 'ss',
  weight: 4,
  draw: (chance) => mutatedText(pick(SEEDS.texts, chance), chance, SEEDS),
  read: (stdout) => readConnections({ exitCode: 0, stdout, stderr: '' }),
  takes: (reading) => reading !== null,
  judge: (text, reading) => {
    if (reading === null) return null;
    const lines = text.split('\n');
    if (lines.length !== 2 * reading.length + 1) return 'a line was skipped';
    return reading.map((one, at) => violationIn(one, lines[2 * at], lines[2 * at + 1])).find(Boolean) ?? null;
  },
};

export const lineTargets: readonly Target[] = [connections];
