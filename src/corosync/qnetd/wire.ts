/*
 * The format of qnetd's messages (`qdevices/msg.h`, `msg.c`, `tlv.h`, `tlv.c` of corosync-qdevice). A message is a type of 16 bits, the
 * length of the rest of 32 bits, and options: each a type and a length of 16 bits and a value. All big-endian.
 */
export const MESSAGE_HEADER_BYTES = 6;
const OPTION_HEADER_BYTES = 4;

/** QNETD_DEFAULT_MAX_CLIENT_SEND_SIZE: qnetd sends nothing longer. */
export const MAX_MESSAGE_BYTES = 1 << 15;

export const MessageType = {
  preinit: 0,
  preinitReply: 1,
  startTls: 2,
  init: 3,
  initReply: 4,
  serverError: 5,
  nodeList: 10,
  nodeListReply: 11,
  voteInfo: 14,
  voteInfoReply: 15,
} as const;

export const OptionType = {
  sequenceNumber: 0,
  clusterName: 1,
  tlsSupported: 2,
  clientCertRequired: 3,
  errorCode: 6,
  nodeId: 9,
  algorithm: 11,
  heartbeat: 12,
  ringId: 13,
  nodeInfo: 17,
  nodeListType: 18,
  vote: 19,
  tieBreaker: 21,
} as const;

export type Options = ReadonlyMap<number, Uint8Array>;
type Bytes = readonly number[];

export const u16 = (value: number): Bytes => [(value >>> 8) & 0xff, value & 0xff];
export const u32 = (value: number): Bytes => [...u16(value >>> 16), ...u16(value & 0xffff)];

export const option = (type: number, value: Iterable<number>): Bytes => {
  const bytes = [...value];
  return [...u16(type), ...u16(bytes.length), ...bytes];
};

export const message = (type: number, sequenceNumber: number, ...options: readonly Bytes[]): Uint8Array => {
  const body = [...option(OptionType.sequenceNumber, u32(sequenceNumber)), ...options.flat()];
  return Uint8Array.from([...u16(type), ...u32(body.length), ...body]);
};

export const viewOf = (bytes: Uint8Array): DataView => new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/** Skips unknown options, as the daemons do (`msg.c`: msg_decode), but refuses duplicates. @returns null if they are malformed */
export const parseOptions = (body: Uint8Array): Options | null => {
  const view = viewOf(body);
  const options = new Map<number, Uint8Array>();
  let at = 0;
  while (at < body.length) {
    if (at + OPTION_HEADER_BYTES > body.length) return null;
    const type = view.getUint16(at);
    const end = at + OPTION_HEADER_BYTES + view.getUint16(at + 2);
    if (end > body.length || options.has(type)) return null;
    options.set(type, body.subarray(at + OPTION_HEADER_BYTES, end));
    at = end;
  }
  return options;
};

/** The value of an option as a number; null if it is missing or has another size. */
export const numberIn = (options: Options, type: number, bytes: 1 | 2 | 4): number | null => {
  const value = options.get(type);
  return value?.length === bytes ? value.reduce((sum, byte) => sum * 256 + byte, 0) : null;
};
