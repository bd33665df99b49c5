import { Readable } from 'node:stream';
import { pipeline } from 'node:stream/promises';
import type { Command } from 'commander';
import { parseJson } from '../../kernel/json.ts';
import { action } from '../command.ts';
import { wrongUsage } from '../exit.ts';
import { textOfFile } from '../read-input.ts';
import type { Session } from '../session.ts';

const METHODS = ['GET', 'POST', 'PUT', 'PATCH', 'DELETE'];

/** `name=text`, `name:=json`, and `name=@file` for what must not appear in a list of processes. */
const fieldIn = (text: string): [string, unknown] => {
  const [, name, isJson, value = ''] = /^(\w+)(:?)=(.*)$/s.exec(text) ?? [];
  const read = isJson ? parseJson(value) : value.startsWith('@') ? textOfFile(value.slice(1)) : value;
  if (name === undefined || read === undefined) throw wrongUsage('A field is NAME=TEXT, NAME:=JSON or NAME=@FILE.');
  return [name, read];
};

const bodyIn = (file: string): object => {
  const body = parseJson(textOfFile(file));
  if (typeof body !== 'object' || body === null) throw wrongUsage(`${file} is not a JSON object.`);
  return body;
};

const request = async (
  session: Session,
  verb: string,
  target: string,
  texts: string[],
  flags: { all?: boolean; input?: string; ifMatch?: string },
): Promise<void> => {
  const method = verb.toUpperCase();
  const path = target.startsWith('/') ? target : `/v1/${target.replace(/^v1\//, '')}`;
  if (!METHODS.includes(method)) throw wrongUsage(`The method is one of ${METHODS.join(', ')}.`);
  const fields = { ...(flags.input ? bodyIn(flags.input) : {}), ...Object.fromEntries(texts.map(fieldIn)) };
  const { connection } = session.umpire;
  if (flags.all)
    return session.terminal.json({ items: await Array.fromAsync(connection.all(path, { query: fields })) });
  const call = method === 'GET' || method === 'DELETE' ? { query: fields } : { body: fields };
  const response = await connection.send(method, path, { ...call, ifMatch: flags.ifMatch ?? '*' });
  if (response.headers.get('Content-Type')?.startsWith('application/json'))
    session.terminal.json(await response.json());
  else if (response.body) await pipeline(Readable.fromWeb(response.body), process.stdout, { end: false });
};

export const addApi = (program: Command): void => {
  program
    .command('api <method> <path> [fields...]')
    .summary('send any other request')
    .description('Sends a request with your token. A field is NAME=TEXT, NAME:=JSON or NAME=@FILE.')
    .option('--all', 'read all pages of a list')
    .option('--input <file>', 'a JSON body; - for standard input')
    .option('--if-match <version>', 'change it only if it still has this version')
    .addHelpText('after', `\nExample:\n  umpire api POST tokens name="night shift" scopes:='["operate"]'`)
    .action(action(request));
};
