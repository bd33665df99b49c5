import { messageLength, parsePreinitReply } from '../../../src/corosync/qnetd/wire.ts';
import { readTrial, type Trial } from '../../../src/corosync/qnetd/trial.ts';
import { nextAnswer } from '../../../src/corosync/qnetd/voting.ts';
import { mutatedBytes } from '../mutate-bytes.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';

const bytes = (hexadecimal: string): Uint8Array => Uint8Array.from(Buffer.from(hexadecimal.replaceAll(' ', ''), 'hex'));

/** As corosync-qnetd 3.0.3 sent them, started with `-s on` and `-s req`; and the answer to a request before INIT. */
const ANSWERS = [
  bytes('0001 00000012 0000 0004 00000001 0002 0001 01 0003 0001 01'),
  bytes('0001 00000012 0000 0004 00000001 0002 0001 02 0003 0001 01'),
  bytes('0005 0000000e 0000 0004 00000001 0006 0002 000b'),
  bytes('0005 00000006 0006 0002 0004'),
];
const SEQUENCE = 1;
const MODES = { off: 0, on: 1, required: 2 };

interface Answers {
  readonly length: ReturnType<typeof messageLength>;
  readonly reply: ReturnType<typeof parsePreinitReply>;
}

const holds = (received: Uint8Array, option: readonly number[]): boolean =>
  Buffer.from(received).includes(Buffer.from(option));

const errorCodeIn = ({ findings }: Answers['reply']): number | null => {
  const code = findings[0]?.params['errorCode'];
  return typeof code === 'number' ? code : null;
};

const probe: Target<Uint8Array, Answers> = {
  name: 'qnetd-probe',
  weight: 25,
  draw: (chance) => mutatedBytes(pick(ANSWERS, chance), chance, ANSWERS),
  read: (received) => ({
    length: messageLength(received),
    reply: parsePreinitReply(received, SEQUENCE),
  }),
  takes: ({ reply }) => reply.ok || errorCodeIn(reply) !== null,
  judge: (received, { length, reply }) =>
    firstViolation(
      [
        'a message is accepted despite a wrong length',
        () => !(reply.ok || errorCodeIn(reply) !== null) || (length.ok && length.value === received.length),
      ],
      ['a TLS mode that is in no option', () => !reply.ok || holds(received, [0, 2, 0, 1, MODES[reply.value.tls]])],
      [
        'a certificate requirement that is in no option',
        () => !reply.ok || holds(received, [0, 3, 0, 1, Number(reply.value.clientCertificateRequired)]),
      ],
      ['an answer to another question', () => !reply.ok || holds(received, [0, 0, 0, 4, 0, 0, 0, SEQUENCE])],
      [
        'an error code that is in no option',
        () => {
          const code = errorCodeIn(reply);
          return code === null || holds(received, [0, 6, 0, 2, code >> 8, code & 0xff]);
        },
      ],
    ),
};

const TRIALS = textSeeds(
  [
    'accepted\n',
    'closed\ntstclnt: write to SSL socket failed: SSL_ERROR_EXPIRED_CERT_ALERT: SSL peer rejected your certificate as expired.\n',
    'closed\ntstclnt: read from socket failed: SSL_ERROR_REVOKED_CERT_ALERT: SSL peer rejected your certificate as revoked.\n',
    'closed\ntstclnt: write to SSL socket failed: PR_CONNECT_RESET_ERROR: TCP connection reset by peer.\n',
    'failed\nno connection to 10.77.0.2:5403: Connection refused\n',
    'failed\nno answer within 10 seconds\n',
  ],
  ['SSL_ERROR_UNKNOWN_CA_ALERT', 'SSL_ERROR_BAD_CERT_ALERT', 'SSL_ERROR_NONE_ALERT', 'accepted', 'closed', 'failed'],
);

const trial: Target<string, Trial> = {
  name: 'certificate-trial',
  weight: 16,
  draw: (chance) => mutatedText(pick(TRIALS.texts, chance), chance, TRIALS),
  read: readTrial,
  takes: ({ verdict }) => verdict !== 'unclear',
  judge: (text, reading) =>
    firstViolation(
      ['accepted despite other output', () => reading.verdict !== 'accepted' || text.trim() === 'accepted'],
      [
        'refused without an alert about the certificate',
        () => reading.verdict !== 'refused' || (text.trim().startsWith('closed') && text.includes(reading.alert)),
      ],
      ['more words than fit', () => reading.verdict !== 'unclear' || reading.why.length <= 200],
    ),
};

/** An INIT_REPLY without an error, and the VOTE_INFO of a winner and of a loser. */
const VOTES = [
  bytes('0004 0000000e 0000 0004 00000002 0006 0002 0000'),
  bytes('000e 0000001d 0000 0004 00000001 0013 0001 01 000d 000c 00000001 00000000 00000002'),
  bytes('000e 0000001d 0000 0004 00000002 0013 0001 02 000d 000c 00000002 00000000 00000002'),
];

const vote: Target<Uint8Array, ReturnType<typeof nextAnswer>> = {
  name: 'qnetd-vote',
  weight: 10,
  draw: (chance) => mutatedBytes(pick(VOTES, chance), chance, VOTES),
  read: nextAnswer,
  takes: (next) => next !== null && next.answer.kind !== 'unreadable',
  judge: (received, next) =>
    firstViolation(
      ['a length that is not there', () => next === null || (next.length > 0 && next.length <= received.length)],
      [
        'a vote that is in no option',
        () => next?.answer.kind !== 'vote' || holds(received, [0, 19, 0, 1, next.answer.isGiven ? 1 : 2]),
      ],
    ),
};

export const probeTargets: readonly Target[] = [probe, vote, trial];
