import { spawn } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { CONTEXTS_FILE } from './contexts.ts';

const REDIRECT_FILE = join(dirname(CONTEXTS_FILE), 'open.html');

/** On a server, xdg-open would start a text browser. */
const browserProgram = (): string | undefined => {
  const { BROWSER, DISPLAY, WAYLAND_DISPLAY } = process.env;
  const ofSystem = { darwin: 'open', win32: 'explorer' }[process.platform as string];
  return BROWSER || ofSystem || (DISPLAY || WAYLAND_DISPLAY ? 'xdg-open' : undefined);
};

/** Other users can read a program's arguments, so the browser gets a private file that leads on to the link. */
export const openBrowser = (link: string): void => {
  const program = browserProgram();
  if (program === undefined) return;
  const target = new URL(link).href.replace(/[&"]/g, (sign) => `&#${sign.charCodeAt(0)};`);
  mkdirSync(dirname(REDIRECT_FILE), { recursive: true, mode: 0o700 });
  writeFileSync(REDIRECT_FILE, `<!doctype html><meta http-equiv="refresh" content="0; url=${target}">\n`, {
    mode: 0o600,
  });
  // If it cannot be started, the person still has the printed link.
  spawn(program, [REDIRECT_FILE], { detached: true, stdio: 'ignore' })
    .on('error', () => undefined)
    .unref();
};
