import { error, fail, succeed, type Result } from '../../kernel/finding.ts';
import {
  MAX_MESSAGE_BYTES,
  message,
  MESSAGE_HEADER_BYTES,
  MessageType,
  numberIn,
  option,
  OptionType,
  parseOptions,
  viewOf,
  type Options,
} from './wire.ts';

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
  if (read.value.type === MessageType.serverError) return serverError(read.value);
  const mode = numberIn(read.value.options, OptionType.tlsSupported, 1);
  const required = numberIn(read.value.options, OptionType.clientCertRequired, 1);
  const tls = mode === null ? undefined : tlsModes[mode];
  if (read.value.type !== MessageType.preinitReply || tls === undefined || required === null || required > 1) {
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

const serverError = (read: Message) =>
  fail(
    error('qnetd_error', 'qnetd', {
      errorCode: numberIn(read.options, OptionType.errorCode, 2) ?? 'unreadable',
    }),
  );
