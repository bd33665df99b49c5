import { describe, expect, it } from 'vitest';
import type { ToolOutput } from '../../../../src/kernel/tool-output.ts';
import { arbiterFacts } from '../../../../src/corosync/facts/arbiter-facts.ts';
import { readSections } from '../../../../src/corosync/facts/sections.ts';
import { NONCE, report, told } from './frames.ts';
import { ASKED_AT, recorded } from './recorded.ts';

const factsOf = (sections: Readonly<Record<string, ToolOutput>>) =>
  arbiterFacts(readSections(report(sections), NONCE), ASKED_AT, 'north');

describe('the facts of an arbiter', () => {
  it('show that qnetd on a fresh host is installed, stopped and has no database', () => {
    const facts = arbiterFacts(recorded('fresh-arbiter.txt'), ASKED_AT, 'north');
    expect(facts).toMatchObject({ database: 'absent' });
    expect(facts.status).toMatchObject({ kind: 'down', finding: { subject: 'north' } });
    expect(facts.clusters.kind).toBe('down');
    expect(facts.packages.get('corosync-qnetd')).toBe('3.0.3-1');
  });

  it('show the port of a running qnetd, and that it accepts clients without TLS', () => {
    const facts = arbiterFacts(recorded('running-arbiter.txt'), ASKED_AT, 'north');
    expect(facts.database).toBe('database');
    expect(facts.status).toMatchObject({ kind: 'known', value: { port: 5403, tls: 'supported', connectedClients: 0 } });
    expect(facts.clusters).toEqual({ kind: 'known', value: [] });
  });

  it('show a failed unit if qnetd could not start', () => {
    const facts = arbiterFacts(recorded('failed-arbiter.txt'), ASKED_AT, 'north');
    expect(facts.units.get('corosync-qnetd.service')?.active).toBe('failed');
    expect(facts).toMatchObject({ database: 'database' });
    expect(facts.status.kind).toBe('down');
  });

  it.each([
    ['1024', 1024],
    ['infinity', null],
    ['', null],
  ])('show the open file limit of qnetd: "%s"', (text, openFiles) => {
    expect(factsOf({ openFiles: told(`${text}\n`) })).toMatchObject({ openFiles });
  });

  it('are unknown if there is no output, including the database', () => {
    const facts = factsOf({});
    expect(facts).toMatchObject({ database: 'unknown' });
    expect(facts.status.kind).toBe('unknown');
    expect(facts.clusters.kind).toBe('unknown');
  });

  it('identify the service’s own link by its target', () => {
    expect(factsOf({ database: told('link nssdb.umpire-1\n') }).database).toBe('link nssdb.umpire-1');
  });
});
