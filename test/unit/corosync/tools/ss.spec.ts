import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { readConnections } from '../../../../src/corosync/tools/ss.ts';
import { told } from '../facts/frames.ts';

/** From iproute2 6.1.0 on an arbiter of the lab. */
const RECORDED = readFileSync(new URL('recorded-ss.txt', import.meta.url), 'utf8');
const ENDS = '0      0      10.0.0.2:5403 10.0.0.9:40000\n';

describe('the output of ss', () => {
  it('is read as it was recorded', () => {
    const of = (node: string, peerPort: number) => ({ localPort: 5403, peerAddress: `::ffff:${node}`, peerPort });
    expect(readConnections(told(RECORDED))).toEqual([
      { ...of('10.77.4.2', 39544), roundTripMs: 503.217, sent: 9, retransmitted: 4 },
      { ...of('10.77.2.1', 54930), roundTripMs: 62.132, sent: 13, retransmitted: 0 },
      { ...of('10.77.1.2', 53100), roundTripMs: 7.373, sent: 10, retransmitted: 0 },
    ]);
  });

  it('is empty without connections', () => {
    expect(readConnections(told(''))).toEqual([]);
  });

  it.each([
    ['figures that are 0', `${ENDS}\t cubic cwnd:10\n`, { roundTripMs: null, sent: 0, retransmitted: 0 }],
    ['similar labels', `${ENDS}\t rcv_rtt:9 minrtt:8 bytes_retrans:7 segs_out:6\n`, { roundTripMs: null, sent: 0 }],
    ['figures of a later version', `${ENDS}\t usec_ts rtt:3/1 rehash:2 new:(a,b)\n`, { roundTripMs: 3 }],
    ['an exponent', `${ENDS}\t rtt:1.2e+06/4\n`, { roundTripMs: 1_200_000 }],
    ['an interface', '0 0 [fe80::1]%eth0:5410 [fe80::2]:9\n\t cubic\n', { localPort: 5410, peerAddress: 'fe80::2' }],
  ])('may have %s', (_title, text, expected) => {
    expect(readConnections(told(text))).toMatchObject([expected]);
  });

  it.each([
    ['is cut off', RECORDED.slice(0, -1)],
    ['lacks the figures', ENDS + ENDS],
    ['has a heading', `Recv-Q Send-Q Local Address:Port Peer Address:Port Process\n${RECORDED}`],
    ['has a column of states', `ESTAB ${ENDS}\t cubic\n`],
    ['has a name for an address', '0 0 10.0.0.2:5403 node:40000\n\t cubic\n'],
    ['has a leading zero in an address', '0 0 10.0.0.2:5403 10.0.01.9:40000\n\t cubic\n'],
    ['has an interface at the peer', '0 0 10.0.0.2:5403 10.0.0.9%eth0:40000\n\t cubic\n'],
    ['has a figure twice', `${ENDS}\t rtt:1/1 rtt:900/1\n`],
    ['has half a figure', `${ENDS}\t retrans:4\n`],
    ['has a negative figure', `${ENDS}\t rtt:-1/1\n`],
    ['has a counter that is too large', `${ENDS}\t data_segs_out:4294967296\n`],
    ['has a control character', `${ENDS}\t cubic \u001b[2J\n`],
  ])('is not used if it %s', (_title, text) => {
    expect(readConnections(told(text))).toBeNull();
  });

  it('is not used if ss has failed', () => {
    expect(readConnections({ exitCode: 127, stdout: '', stderr: 'ss: not found' })).toBeNull();
  });
});
