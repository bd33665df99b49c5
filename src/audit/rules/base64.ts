/** @returns the bytes, or null for any text that `toBase64` would not write, such as one with blanks or unused bits */
export const fromBase64 = (text: string): Uint8Array | null => {
  try {
    const bytes = Uint8Array.fromBase64(text);
    return bytes.toBase64() === text ? bytes : null;
  } catch {
    return null;
  }
};
