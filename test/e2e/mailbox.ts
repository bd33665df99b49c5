import type { LabHost } from '../lab/host.ts';

const FILE = '/root/mailbox';

const SERVER = String.raw`require('node:net').createServer((socket) => {
  let mail = null;
  socket.on('error', () => {}).write('220 ready\r\n');
  require('node:readline').createInterface(socket).on('error', () => {}).on('line', (line) => {
    if (mail === null && line === 'DATA') (mail = ''), socket.write('354 go on\r\n');
    else if (mail === null) socket.write(line === 'QUIT' ? '221 bye\r\n' : '250 ok\r\n');
    else if (line !== '.') mail += line + '\n';
    else require('node:fs').appendFileSync('${FILE}', mail + '\0'), (mail = null), socket.write('250 ok\r\n');
  });
}).listen(2525, '127.0.0.1')`;

/** Accepts all mail at port 2525 of a server that has Umpire's package, until it is switched off. */
export const openMailbox = async (server: LabHost): Promise<void> => {
  await server.writeFile(FILE, '');
  await server.writeFile(`${FILE}.cjs`, SERVER);
  await server.run(`systemd-run -q --collect /opt/umpire/current/node ${FILE}.cjs`);
};

/** Each with its headers, and without the soft line breaks of its encoding. */
export const mailsTo = async (server: LabHost, address: string): Promise<string[]> =>
  (await server.readFile(FILE))
    .split('\0')
    .filter((mail) => mail.includes(`To: ${address}`))
    .map((mail) => mail.replaceAll('=\n', ''));
