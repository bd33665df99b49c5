import { maxHeaderSize, STATUS_CODES, type Server } from 'node:http';
import { PROBLEM_JSON } from './problem.filter.ts';
import { documentOf, httpProblem, Problem } from './problem.ts';

const PROBLEMS: Readonly<Record<string, Problem>> = {
  HPE_HEADER_OVERFLOW: httpProblem(431, 'head_too_large', { maxKiB: maxHeaderSize / 1024 }),
  ERR_HTTP_REQUEST_TIMEOUT: httpProblem(408, 'bad_request', { reason: 'too-slow' }),
};
const UNREADABLE = httpProblem(400, 'bad_request', { reason: 'not-http' });

/** Node refuses these requests before Express sees them, and would send no reason. */
export const explainOversizedHeads = (server: Server): void => {
  server.on('clientError', ({ code = '' }: NodeJS.ErrnoException, socket) => {
    const isAnswering = (socket as { _httpMessage?: { headersSent: boolean } })._httpMessage?.headersSent === true;
    if (!socket.writable || isAnswering) return void socket.destroy();
    const problem = PROBLEMS[code] ?? UNREADABLE;
    const body = JSON.stringify(documentOf(problem, '-'));
    const head = `HTTP/1.1 ${problem.status} ${STATUS_CODES[problem.status] ?? ''}\r\nConnection: close\r\nContent-Type: ${PROBLEM_JSON}`;
    socket.end(`${head}\r\nContent-Length: ${Buffer.byteLength(body)}\r\n\r\n${body}`, () => socket.destroy());
  });
};
