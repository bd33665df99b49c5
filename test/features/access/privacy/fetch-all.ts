import type { IncomingMessage } from 'node:http';
import { THING_TYPES } from '../../../../src/overview/rules/concerned.ts';
import type { Agent } from '../../app.ts';
import { ROUTES } from '../route-table.ts';
import type { Things } from '../world.ts';

/** Texts by where they were read. */
export type Texts = [where: string, text: string][];

const STREAM = `/v1/events?types=${THING_TYPES.join()},audit`;

const READING = Object.entries(ROUTES)
  .filter(([name, { streams }]) => name.startsWith('get ') && !streams)
  .map(([name, { at }]) => ({ template: name.slice('get '.length), at }));

/** Reads an answer of any media type. @param isComplete ends one that would go on for ever */
export const textAt = async (request: ReturnType<Agent['get']>, isComplete = (_: string) => false): Promise<string> => {
  const { body } = await request
    .set('Accept-Encoding', 'identity')
    .buffer(true)
    .parse((response, done) => {
      let text = '';
      response.setEncoding('utf8');
      response.on('end', () => done(null, text));
      response.on('data', (chunk: string) => {
        text += chunk;
        if (!isComplete(text)) return;
        done(null, text);
        (response as unknown as IncomingMessage).on('error', () => undefined).destroy();
      });
    });
  return body as string;
};

const idsIn = (list: string): string[] =>
  list.startsWith('{"items"')
    ? (JSON.parse(list) as { items: { id?: string }[] }).items.flatMap(({ id }) => id ?? [])
    : [];

/** Each reading route: as the table of routes has it, and for each thing in the list that leads to it. Then all events so far. */
export const fetchAll = async (agent: Agent, things: Things): Promise<Texts> => {
  const texts = new Map<string, string>();
  const read = async (path: string): Promise<string> => {
    if (!texts.has(path)) texts.set(path, await textAt(agent.get(path)));
    return texts.get(path) ?? '';
  };
  const readEach = async (template: string): Promise<void> => {
    const [, list, rest] = /^(.*?)\/\{\w+\}(.*)$/.exec(template) ?? [];
    if (list === undefined) return void (await read(template));
    for (const id of idsIn(await read(list))) await readEach(`${list}/${id}${rest}`);
  };
  for (const { template, at } of READING) {
    await read(at(things));
    await readEach(template);
  }
  for (const format of ['csv', 'cef']) await read(`/v1/audit/export?format=${format}`);
  for (const id of idsIn(await read('/v1/audit/events?limit=500')))
    await read(`/v1/audit/proofs/inclusion?eventId=${id}`);
  const hasCaughtUp = (text: string): boolean => /^id: [1-9]/m.test(text);
  texts.set(STREAM, await textAt(agent.get(STREAM).set('Last-Event-ID', '0-0'), hasCaughtUp));
  return [...texts];
};
