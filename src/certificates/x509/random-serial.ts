import { randomSerialBytes } from '../../platform/crypto/random.ts';
import { serialNumber, type SerialNumber } from '../rules/serial.ts';

/** A new serial number of 18 bytes, with 142 random bits. */
export const randomSerialNumber = (): SerialNumber => {
  const bytes = randomSerialBytes();
  // 01xx xxxx: positive, and always of the same length.
  bytes[0] = (bytes.readUInt8(0) & 0x3f) | 0x40;
  const made = serialNumber(bytes);
  if (!made.ok) throw new Error('a new serial number breaks its own rule');
  return made.value;
};
