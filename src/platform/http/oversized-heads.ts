import { STATUS_CODES, type Server } from 'node:http';
import { PROBLEM_JSON } from './problem.filter.ts';
import { documentOf, httpProblem, Problem } from './problem.ts';

/** Node's 16 KiB are too few for a token that lists hundreds of groups. */
const MAX_KIB = 64;

const PROBLEMS: Readonly<Record<string, Problem>> = {
  HPE_HEADER_OVERFLOW: httpProblem(431, 'head_too_large', { maxKiB: MAX_KIB }),
  ERR_HTTP_REQUEST_TIMEOUT: httpProblem(408, 'bad_request', { reason: 'too-slow' }),
};
const UNREADABLE = httpProblem(400, 'bad_request', { reason: 'not-http' });

/** Node refuses larger and broken requests before Express sees them, and would send no reason. */
export const limitHeads = (server: Server): void => {
  // Nest creates the server, and passes on no options.
  Object.assign(server, { maxHeaderSize: MAX_KIB * 1024 });
  server.on('clientError', ({ code = '' }: NodeJS.ErrnoException, socket) => {
    const isAnswering = (socket as { _httpMessage?: { headersSent: boolean } })._httpMessage?.headersSent === true;
    if (!socket.writable || isAnswering) return void socket.destroy();
    const problem = PROBLEMS[code] ?? UNREADABLE;
    const body = JSON.stringify(documentOf(problem, '-'));
    const head = `HTTP/1.1 ${problem.status} ${STATUS_CODES[problem.status] ?? ''}\r\nConnection: close\r\nContent-Type: ${PROBLEM_JSON}`;
    socket.end(`${head}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`, () => socket.destroy());
  });
};
