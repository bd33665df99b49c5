import { readFileSync, readSync } from 'node:fs';
import { hasLostLetters, NOT_UTF8, savedText } from '../kernel/saved-text.ts';
import { wrongUsage } from './exit.ts';

const PAUSE_MS = 20;

/** Node makes standard input non-blocking as soon as anything asks whether it is a terminal, so a read may have to be repeated. */
const nextChunk = (): Buffer => {
  const chunk = Buffer.alloc(64 * 1024);
  for (;;) {
    try {
      return chunk.subarray(0, readSync(0, chunk));
    } catch (thrown) {
      const { code } = thrown as NodeJS.ErrnoException;
      // How a pipe ends on Windows.
      if (code === 'EOF') return Buffer.alloc(0);
      if (code !== 'EAGAIN') throw thrown;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, PAUSE_MS);
    }
  }
};

/** The content of a file; `-` is standard input, up to its end. */
export const readInput = (path: string): Buffer => {
  if (path !== '-') return readFileSync(path);
  const chunks: Buffer[] = [];
  for (let chunk = nextChunk(); chunk.length > 0; chunk = nextChunk()) chunks.push(chunk);
  return Buffer.concat(chunks);
};

/** The text of a file; `-` is standard input. */
export const textOfFile = (path: string): string => {
  const text = savedText(readInput(path));
  if (hasLostLetters(text)) throw wrongUsage(`${path === '-' ? 'The input' : path} ${NOT_UTF8}.`);
  return text;
};
