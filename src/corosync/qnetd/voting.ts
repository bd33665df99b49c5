import {
  MAX_MESSAGE_BYTES,
  message,
  MESSAGE_HEADER_BYTES,
  MessageType,
  numberIn,
  option,
  OptionType,
  parseOptions,
  u16,
  u32,
  viewOf,
  type Options,
} from './wire.ts';

/* What a device says and hears to get a vote by ffsplit. */

/** Stand-in clusters have this name, followed by the end of their job's id. */
const STAND_IN = /^umpire-proof-[0-9a-f]{12}$/;
export const standInName = (jobId: string): string => `umpire-proof-${jobId.slice(-12)}`;
export const isStandIn = (clusterName: string): boolean => STAND_IN.test(clusterName);

/** The nodes that see each other. As in corosync, the lowest node and a number that grows with each change identify it. */
export interface Ring {
  readonly number: number;
  readonly nodeIds: readonly number[];
}

export type VotingAnswer =
  | { readonly kind: 'accepted' }
  | { readonly kind: 'vote'; readonly isGiven: boolean; readonly ringNumber: number; readonly sequenceNumber: number }
  | { readonly kind: 'error'; readonly errorCode: number }
  | { readonly kind: 'unreadable' };

const FFSPLIT = 1;
const LOWEST_NODE_WINS = [1, ...u32(0)];
/** The default of corosync-qdevice. */
const HEARTBEAT_MS = 8_000;
const ListType = { configuration: 0, membership: 2 } as const;
const Vote = { ack: 1, nack: 2 } as const;
const RING_ID_BYTES = 12;

const ringId = ({ number, nodeIds }: Ring) =>
  option(OptionType.ringId, [...u32(Math.min(...nodeIds)), ...u32(0), ...u32(number)]);

const nodeList = (type: number, { nodeIds }: Ring) => [
  option(OptionType.nodeListType, [type]),
  ...nodeIds.map((nodeId) => option(OptionType.nodeInfo, option(OptionType.nodeId, u32(nodeId)))),
];

export const initMessage = (sequenceNumber: number, nodeId: number, ring: Ring): Uint8Array =>
  message(
    MessageType.init,
    sequenceNumber,
    option(OptionType.nodeId, u32(nodeId)),
    option(OptionType.algorithm, u16(FFSPLIT)),
    option(OptionType.heartbeat, u32(HEARTBEAT_MS)),
    option(OptionType.tieBreaker, LOWEST_NODE_WINS),
    ringId(ring),
  );

/** @param whole all nodes of the cluster */
export const configurationMessage = (sequenceNumber: number, whole: Ring): Uint8Array =>
  message(MessageType.nodeList, sequenceNumber, ...nodeList(ListType.configuration, whole));

export const membershipMessage = (sequenceNumber: number, ring: Ring): Uint8Array =>
  message(MessageType.nodeList, sequenceNumber, ringId(ring), ...nodeList(ListType.membership, ring));

/** qnetd gives the vote to one side only after the other has confirmed that it has none. */
export const voteReceipt = (sequenceNumber: number): Uint8Array => message(MessageType.voteInfoReply, sequenceNumber);

/** The first answer in these bytes and its length; null while it is incomplete. */
export const nextAnswer = (received: Uint8Array): { readonly answer: VotingAnswer; readonly length: number } | null => {
  if (received.length < MESSAGE_HEADER_BYTES) return null;
  const view = viewOf(received);
  const length = MESSAGE_HEADER_BYTES + view.getUint32(2);
  if (length > MAX_MESSAGE_BYTES) return { answer: UNREADABLE, length: received.length };
  if (received.length < length) return null;
  const options = parseOptions(received.subarray(MESSAGE_HEADER_BYTES, length));
  return { answer: options ? answerOf(view.getUint16(0), options) : UNREADABLE, length };
};

const UNREADABLE: VotingAnswer = { kind: 'unreadable' };

const answerOf = (type: number, options: Options): VotingAnswer => {
  const errorCode = numberIn(options, OptionType.errorCode, 2);
  if (errorCode) return { kind: 'error', errorCode };
  if (type === MessageType.initReply || type === MessageType.nodeListReply) return { kind: 'accepted' };
  const vote = numberIn(options, OptionType.vote, 1);
  const sequenceNumber = numberIn(options, OptionType.sequenceNumber, 4);
  const ring = options.get(OptionType.ringId);
  const isVote = type === MessageType.voteInfo && (vote === Vote.ack || vote === Vote.nack);
  if (!isVote || sequenceNumber === null || ring?.length !== RING_ID_BYTES) return UNREADABLE;
  return { kind: 'vote', isGiven: vote === Vote.ack, ringNumber: viewOf(ring).getUint32(8), sequenceNumber };
};
