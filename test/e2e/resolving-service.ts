import dns from 'node:dns';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

/* The built service, for which `qnetd.example` leads to the address in a file. The lab has no name server. */

const { lookup } = dns;
const addressOf = (name: string): string =>
  name === 'qnetd.example' ? readFileSync(join(process.env['UMPIRE_DATA'] ?? '', name), 'utf8') : name;
Object.assign(dns, {
  lookup: (name: string, ...rest: unknown[]): unknown => Reflect.apply(lookup, dns, [addressOf(name), ...rest]),
});

await import(new URL('../../dist/src/main.js', import.meta.url).href);
