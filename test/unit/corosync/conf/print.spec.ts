import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { print } from '../../../../src/corosync/conf/print.ts';
import { anyFile, clusterFile } from './generated-files.ts';
import { parsed, realFile, realFiles } from './real-files.ts';
import { repeats } from '../../../runner/selection.ts';

describe('printing what was parsed', () => {
  it.each(realFiles)('reproduces %s byte for byte (invariant 13)', (name) => {
    expect(print(parsed(realFile(name)))).toBe(realFile(name));
  });

  it.each(realFiles)('reproduces %s with CRLF', (name) => {
    const text = realFile(name).replaceAll('\n', '\r\n');
    expect(print(parsed(text))).toBe(text);
  });

  it.each(realFiles)('reproduces %s without its last line feed', (name) => {
    const text = realFile(name).trimEnd();
    expect(print(parsed(text))).toBe(text);
  });

  it('reproduces every generated file byte for byte (invariant 13)', async () => {
    await fc.assert(
      fc.property(fc.oneof(anyFile, clusterFile), (text) => {
        expect(print(parsed(text))).toBe(text);
      }),
      { numRuns: repeats(500) },
    );
  });

  it('keeps tabs, stray blanks, comments, bytes beyond ASCII and mixed line ends', () => {
    const text = '\t#\u00e9\u00ff\r\n \t\ntotem:{ \r\n\tversion :2\t \n\n  # } \n\t}  \r\nabc:def';
    expect(print(parsed(text))).toBe(text);
  });
});
