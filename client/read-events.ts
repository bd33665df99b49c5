/** What a block of a stream says. A comment gives one without any field. */
export interface RawEvent {
  id?: string;
  event?: string;
  data?: string;
}

/** Parses text/event-stream (WHATWG HTML, 9.2.6). A block that is cut off at the end is dropped. */
export async function* readEvents(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<RawEvent> {
  const decoder = new TextDecoder();
  let rest = '';
  let block: RawEvent = {};
  let endedWithReturn = false;
  for await (const chunk of chunks) {
    const text = decoder.decode(chunk, { stream: true });
    if (text === '') continue;
    // CRLF can be split between two chunks.
    const lines = (rest + (endedWithReturn ? text.replace(/^\n/, '') : text)).split(/\r\n|\r|\n/);
    endedWithReturn = text.endsWith('\r');
    rest = lines.pop() ?? '';
    for (const line of lines) {
      const [, field, value = ''] = /^([^:]*)(?:: ?(.*))?$/s.exec(line) ?? [];
      if (field === 'id' || field === 'event') block[field] = value;
      if (field === 'data') block.data = block.data === undefined ? value : `${block.data}\n${value}`;
      if (line !== '') continue;
      yield block;
      block = {};
    }
  }
}
