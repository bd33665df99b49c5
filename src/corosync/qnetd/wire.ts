import { error, fail, succeed, type Result } from '../../kernel/finding.ts';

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

/* What a client says and hears before TLS begins. */

/** qnetd's option `-s`: `off`, `on` (clients may continue without encryption) or `req`. */
export type TlsMode = 'off' | 'on' | 'required';

export interface PreinitReply {
  readonly tls: TlsMode;
  readonly clientCertificateRequired: boolean;
}

interface Message {
  readonly type: number;
  readonly options: Options;
}

/** PREINIT sends the client's cluster and requests the TLS mode. It changes nothing in qnetd. */
export const preinitMessage = (sequenceNumber: number, clusterName: string): Uint8Array =>
  message(MessageType.preinit, sequenceNumber, option(OptionType.clusterName, new TextEncoder().encode(clusterName)));

/** STARTTLS: has no answer; qnetd waits for a ClientHello on the same connection. */
export const startTlsMessage = (sequenceNumber: number): Uint8Array => message(MessageType.startTls, sequenceNumber);

/**
 * How long the message is that begins with these bytes.
 * @returns its length in bytes; null while the header is incomplete; or `not_qnetd` if no valid answer begins with these bytes
 */
export const messageLength = (received: Uint8Array): Result<number | null> => {
  const view = viewOf(received);
  if (received.length >= 2 && !answerTypes.has(view.getUint16(0))) {
    return notQnetd('it answers with a message of another type');
  }
  if (received.length < MESSAGE_HEADER_BYTES) return succeed(null);
  const length = MESSAGE_HEADER_BYTES + view.getUint32(2);
  return length > MAX_MESSAGE_BYTES ? notQnetd('its answer is too long') : succeed(length);
};

const answerTypes: ReadonlySet<number> = new Set([MessageType.preinitReply, MessageType.serverError]);

/**
 * Reads the answer to a PREINIT.
 * @param received exactly one message
 * @param sequenceNumber the one that was sent, which qnetd repeats
 * @returns the reply; `qnetd_error` with qnetd's own code; or `not_qnetd` for anything else
 */
export const parsePreinitReply = (received: Uint8Array, sequenceNumber: number): Result<PreinitReply> => {
  const read = parseMessage(received, sequenceNumber);
  if (!read.ok) return read;
  const { type, options } = read.value;
  if (type === MessageType.serverError)
    return fail(
      error('qnetd_error', 'qnetd', { errorCode: numberIn(options, OptionType.errorCode, 2) ?? 'unreadable' }),
    );
  const mode = numberIn(options, OptionType.tlsSupported, 1);
  const required = numberIn(options, OptionType.clientCertRequired, 1);
  const tls = mode === null ? undefined : tlsModes[mode];
  if (type !== MessageType.preinitReply || tls === undefined || required === null || required > 1) {
    return notQnetd('its PREINIT_REPLY does not say whether TLS is on');
  }
  return succeed({ tls, clientCertificateRequired: required === 1 });
};

/** `enum tlv_tls_supported`, in the order of its values. */
const tlsModes: readonly TlsMode[] = ['off', 'on', 'required'];

const parseMessage = (received: Uint8Array, sequenceNumber: number): Result<Message> => {
  const length = messageLength(received);
  if (!length.ok) return length;
  if (length.value !== received.length) return notQnetd('its answer is truncated or has trailing bytes');
  const options = parseOptions(received.subarray(MESSAGE_HEADER_BYTES));
  if (options === null) return notQnetd('the options of its answer are malformed');
  const type = viewOf(received).getUint16(0);
  // qnetd cannot repeat the number of a message that it could not decode (`qnetd-client-net.c`: read_from_client).
  const isUnnumberedError = type === MessageType.serverError && !options.has(OptionType.sequenceNumber);
  if (!isUnnumberedError && numberIn(options, OptionType.sequenceNumber, 4) !== sequenceNumber) {
    return notQnetd('it answers something that was not asked');
  }
  return succeed({ type, options });
};

const notQnetd = (why: string) => fail(error('not_qnetd', 'qnetd', { detail: why }));
