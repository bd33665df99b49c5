import { Router, static as serveFiles, type NextFunction, type Request, type Response } from 'express';
import { MANUAL_PATH } from '../../kernel/manual.ts';
import { packageFile } from '../files/package-file.ts';
import { httpProblem } from './problem.ts';

const root = packageFile('dist/web');

const POLICY = [
  "default-src 'none'",
  ...['script', 'style', 'font', 'connect'].map((kind) => `${kind}-src 'self'`),
  "img-src 'self' data:",
  "base-uri 'none'",
  "form-action 'self'",
  "frame-ancestors 'none'",
  // Turns any attempt to insert text as HTML into an error.
  "require-trusted-types-for 'script'",
].join('; ');

// With helmet's `no-referrer`, some browsers send `Origin: null` even to our own address.
const headers = { 'Content-Security-Policy': POLICY, 'Referrer-Policy': 'same-origin', 'Cache-Control': 'no-cache' };

/** Unknown paths below these stay a 404 in JSON. */
const NOT_A_PAGE = /^\/(v1|docs|openapi\.json|healthz|readyz|metrics|cli|session|status|assets|manual)(\/|$)/i;

const sendPage = (request: Request, response: Response, next: NextFunction): void => {
  if (NOT_A_PAGE.test(request.path)) return next();
  if (!request.header('accept')?.includes('text/html'))
    return request.path === '/' ? response.redirect('docs') : next();
  response.vary('Accept').sendFile('index.html', { root, headers }, (failure?: Error) => {
    if (failure && !response.headersSent) next(httpProblem(404, 'not_found', { reason: 'no-dashboard' }));
  });
};

const sendManual = serveFiles(packageFile('dist/manual'), {
  extensions: ['html'],
  setHeaders: (response) => response.setHeaders(new Map(Object.entries(headers))),
});

/** Serves the manual, and the dashboard: its files, whose names change with their content, and its one page for every other address. */
export const dashboard = (): Router =>
  Router()
    .use(MANUAL_PATH, sendManual)
    .use('/assets', serveFiles(`${root}/assets`, { immutable: true, maxAge: '1y', index: false, redirect: false }))
    .get(/^/, sendPage);
