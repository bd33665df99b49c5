import { once } from 'node:events';
import type { Duplex } from 'node:stream';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import type { Secret } from '../../platform/crypto/secret.ts';
import { startTlsMessage } from '../qnetd/wire.ts';
import {
  configurationMessage,
  initMessage,
  membershipMessage,
  nextAnswer,
  voteReceipt,
  type Ring,
  type VotingAnswer,
} from '../qnetd/voting.ts';
import { ConnectionClosed, greet, talkTo, type ProbeTarget } from './qnetd-probe.ts';

/** A cluster that exists only in this process. All certificates are in PEM. */
export interface StandInCluster {
  readonly name: string;
  readonly certificate: string;
  readonly privateKey: Secret;
  readonly trustedCas: readonly string[];
}

const DEADLINE_MS = 10_000;
const WHOLE: Ring = { number: 1, nodeIds: [1, 2] };

/**
 * Connects two devices to a qnetd, and then tells it that their nodes have lost sight of each other. Both must have the vote before that,
 * and exactly one after it. Other clusters are not affected.
 * @returns the id of the node that kept the vote; `proof_failed`; or a finding of `probeQnetd`
 */
export const splitStandIns = (target: ProbeTarget, cluster: StandInCluster): Promise<Result<number>> =>
  talkTo(target, { deadlineMs: DEADLINE_MS }, async (connect) => {
    const failed = (what: string) => fail(error('proof_failed', target.host, { port: target.port, detail: what }));
    try {
      const devices = await Promise.all(
        WHOLE.nodeIds.map(async (nodeId) => StandIn.join(await connect(), cluster, nodeId)),
      );
      const together = await Promise.all(devices.map((device) => device.voteIn(WHOLE)));
      if (together.includes(false)) return failed('gave no vote to a healthy cluster');
      const apart = await Promise.all(devices.map((device) => device.voteIn({ number: 2, nodeIds: [device.nodeId] })));
      const [winner, second] = devices.filter((_, index) => apart[index]);
      if (!winner || second) return failed(`voted for ${second ? 'both halves' : 'neither half'} of a split cluster`);
      return succeed(winner.nodeId);
    } catch (thrown) {
      if (thrown instanceof Rebuffed) return failed(thrown.message);
      throw thrown;
    }
  });

/** qnetd did not treat the stand-in as it must treat a node. */
class Rebuffed extends Error {}

class StandIn {
  private readonly answers: AsyncGenerator<VotingAnswer, never>;
  /** The greeting has used the first two. */
  private sequenceNumber = 2;

  private constructor(
    private readonly socket: TLSSocket,
    readonly nodeId: number,
  ) {
    this.answers = answersOn(socket);
  }

  static async join(socket: Duplex, cluster: StandInCluster, nodeId: number): Promise<StandIn> {
    const reply = await greet(socket, cluster.name);
    if (!reply.ok || reply.value.tls !== 'required') throw new Rebuffed('does not answer that it requires TLS');
    socket.write(startTlsMessage(2));
    const device = new StandIn(await secure(socket, cluster), nodeId);
    await device.ask((number) => initMessage(number, nodeId, WHOLE));
    await device.ask((number) => configurationMessage(number, WHOLE));
    return device;
  }

  /** Reports a membership, and waits until qnetd has decided on it. */
  async voteIn(ring: Ring): Promise<boolean> {
    this.socket.write(membershipMessage(++this.sequenceNumber, ring));
    for (;;) {
      const answer = await this.hear();
      if (answer.kind !== 'vote') continue;
      this.socket.write(voteReceipt(answer.sequenceNumber));
      if (answer.ringNumber === ring.number) return answer.isGiven;
    }
  }

  private async ask(message: (sequenceNumber: number) => Uint8Array): Promise<void> {
    this.socket.write(message(++this.sequenceNumber));
    await this.hear();
  }

  private async hear(): Promise<VotingAnswer> {
    const { value: answer } = await this.answers.next();
    if (answer.kind === 'error') throw new Rebuffed(`refused a device with error ${answer.errorCode}`);
    if (answer.kind === 'unreadable') throw new Rebuffed('sent something that a device cannot read');
    return answer;
  }
}

const secure = async (socket: Duplex, { certificate, privateKey, trustedCas }: StandInCluster): Promise<TLSSocket> => {
  const secured = connectTls({
    socket,
    cert: certificate,
    key: privateKey.reveal(),
    ca: [...trustedCas],
    rejectUnauthorized: false,
    // Every qnetd has the same name. The CA of its instance is what identifies it.
    checkServerIdentity: () => undefined,
  });
  secured.on('error', () => undefined);
  await once(secured, 'secureConnect');
  if (secured.authorized) return secured;
  throw new Rebuffed(`shows a certificate that is not valid (${String(secured.authorizationError)})`);
};

async function* answersOn(socket: TLSSocket): AsyncGenerator<VotingAnswer, never> {
  let received = Buffer.alloc(0);
  for await (const chunk of socket as AsyncIterable<Buffer>) {
    received = Buffer.concat([received, chunk]);
    for (let next = nextAnswer(received); next; next = nextAnswer(received)) {
      received = received.subarray(next.length);
      yield next.answer;
    }
  }
  throw new ConnectionClosed('closed before qnetd had decided');
}
