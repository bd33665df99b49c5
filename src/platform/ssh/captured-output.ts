/** What a command printed, up to a bound on both streams together. */
export class CapturedOutput {
  private out: Buffer[] = [];
  private err: Buffer[] = [];
  private bytes = 0;

  constructor(private readonly maxBytes: number) {}

  /** Keeps as much of the chunk as fits. False if the limit is exceeded. */
  keepStdout(chunk: Buffer): boolean {
    return this.keep(this.out, chunk);
  }

  keepStderr(chunk: Buffer): boolean {
    return this.keep(this.err, chunk);
  }

  /** Invalid UTF-8 becomes U+FFFD, which strict parsers refuse. */
  get stdout(): string {
    return Buffer.concat(this.out).toString('utf8');
  }

  get stderr(): string {
    return Buffer.concat(this.err).toString('utf8');
  }

  /** Frees the output, because an open connection may keep a reference to its last command. */
  forget(): void {
    this.out = [];
    this.err = [];
  }

  private keep(stream: Buffer[], chunk: Buffer): boolean {
    const room = this.maxBytes - this.bytes;
    const kept = chunk.subarray(0, room);
    this.bytes += kept.length;
    if (kept.length > 0) stream.push(kept);
    return chunk.length <= room;
  }
}
