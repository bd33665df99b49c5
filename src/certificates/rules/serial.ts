import { error, fail, succeed, type Result } from '../../kernel/finding.ts';

/** A certificate's serial number: positive, in lower-case hexadecimal, two digits per byte, without superfluous zeros. */
export type SerialNumber = string & { readonly __brand: 'SerialNumber' };

/** Enough to avoid collisions: NSS cannot store two certificates of one issuer with the same serial. */
export const MIN_SERIAL_BYTES = 16;
/** RFC 5280, 4.1.2.2, allows 20 octets in DER, and a set top bit would need one of them. */
export const MAX_SERIAL_BYTES = 19;

/**
 * Makes a serial number of random bytes, big-endian.
 * @param bytes 16 to 19 bytes; the first lies between 0x01 and 0x7f, so that the number is positive and exactly as long as given
 */
export const serialNumber = (bytes: Uint8Array): Result<SerialNumber> => {
  const first = bytes[0] ?? 0;
  const longEnough = bytes.length >= MIN_SERIAL_BYTES && bytes.length <= MAX_SERIAL_BYTES;
  if (!longEnough || first === 0 || first > 0x7f)
    return fail(error('invalid_serial', 'serial', { bytes: bytes.length }));
  return succeed(bytes.toHex() as SerialNumber);
};

/** Reads a serial number back from its hexadecimal form, for example from a database row. */
export const parseSerialNumber = (text: string): Result<SerialNumber> =>
  serialNumber(Uint8Array.fromHex(/^(?:[0-9a-f]{2})+$/.test(text) ? text : ''));
