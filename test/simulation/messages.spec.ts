import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { runSimulation } from './command.ts';

/** @returns each violation that matters, with what the plan's mails say */
const play = (name: string): { violations: string[]; mails: string } => {
  const file = join(import.meta.dirname, 'regressions', `${name}.txt`);
  const { stdout, stderr } = runSimulation('--no-shorten', '--trace', '^mail', '--plan', file);
  // A crash must not count as a catch of a mutation.
  if (!stdout.includes('digest')) throw new Error(stderr);
  return { violations: stdout.match(/^[A-Z][A-Z ]+ {2}.*/gm) ?? [], mails: stdout };
};

describe('The messages', { timeout: 120_000 }, () => {
  it('are critical if a cluster has stopped', () => {
    const { violations, mails } = play('a-stop-without-the-arbiter');
    expect(violations).toEqual([]);
    expect(mails).toMatch(/\[critical\] estate-2 is down.* stopped/);
  });

  it('advise nothing that stops a cluster which lacks the vote', () => {
    const { violations, mails } = play('a-stopped-qnetd-was-a-warning-at-a-silent-site');
    expect(violations).toEqual([]);
    expect(mails).toContain('Estate Ltd: [critical] The arbiter has a qnetd that is not running.');
  });

  it('tell of a shutdown within 11 minutes', () => {
    const { violations, mails } = play('a-long-shutdown');
    expect(violations).toEqual([]);
    expect(mails).toContain('[error] dental-1 was shut down');
  });
});
