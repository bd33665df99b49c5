import { describe, expect, it } from 'vitest';
import { operationsOn } from '../../../client/generated/operations.ts';
import type { Connection } from '../../../client/connection.ts';
import { pathsIn, read } from '../../architecture/house.ts';

const SHARED_WITH_COMMAND = ['client/history-text.ts'];
const source = [...pathsIn('web', '.ts'), ...pathsIn('web', '.tsx'), ...SHARED_WITH_COMMAND].map(read).join('\n');

/** The operations that need no place in the dashboard, and why. */
const LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  'for programs': [
    'service.metrics',
    'service.cli',
    'me.createLink',
    'customers.remove',
    'customers.removal',
    'fleet.apply',
    'fleet.check',
    'fleet.export',
    'fleet.status',
    'rebootLocks.create',
    'rebootLocks.release',
    'votes.find',
    'votes.getFresh',
    'votes.report',
    'webhooks.reportTicket',
    'audit.checkpoints',
    'audit.proveConsistency',
  ],
  'it takes a person’s own SSH key': [
    ...['addSigner', 'removeSigner', 'draft', 'storePermit'].map((verb) => `restrictions.${verb}`),
    'standby.add',
  ],
  'another operation does the same': [
    'clusters.create',
    'clusters.discover',
    'jobs.create',
    'jobs.events',
    'renewalPolicies.set',
    'certificates.ofCluster',
    'certificates.revoke',
    'customers.getByRef',
    'alerts.update',
    'fleet.exposure',
    'votes.history',
    'votes.outages',
  ],
  'the button of a diagnosis sends its request': ['alerts.resolve'],
  'called through a variable': ['webhooks', 'mailRecipients'].flatMap((noun) =>
    ['test', 'deliveries', 'redeliver'].map((verb) => `${noun}.${verb}`),
  ),
};

describe('the source of the dashboard', () => {
  it('offers every operation of the API, except reading one item of a list that it shows', () => {
    const operations = Object.entries(operationsOn({} as Connection)).flatMap(([noun, verbs]) =>
      Object.keys(verbs).map((verb) => `${noun}.${verb}`),
    );
    const unused = operations.filter(
      (name) =>
        !/\.(all\w*|get|delivery)$/.test(name) &&
        !new RegExp(String.raw`\b${name.replace('.', String.raw`\s*\.`)}\b`).test(source),
    );
    expect(unused.toSorted()).toEqual(Object.values(LEFT_OUT).flat().toSorted());
  });

  it('never inserts HTML, and reaches the service only through the client', () => {
    expect(source).not.toMatch(/innerHTML|insertAdjacentHTML|EventSource|XMLHttpRequest/i);
    expect(source.match(/\bfetch\(/g)).toHaveLength(1);
  });

  it.each(['de', 'fr'])('has each text in %s, with the same values and forms, and no other', (language) => {
    const texts = new Set([...source.matchAll(/\bt\(\s*'((?:[^'\\]|\\.)*)'/g)].map(([, text]) => text));
    const dictionary = JSON.parse(read(`web/words/${language}.json`)) as Record<string, string>;
    expect(Object.keys(dictionary).toSorted()).toEqual([...texts].toSorted());
    const shapeOf = (text: string): string =>
      text
        .split('|')
        .map((form) => form.match(/\{\w+\}/g)?.toSorted())
        .join('|');
    expect(Object.entries(dictionary).filter(([english, text]) => shapeOf(english) !== shapeOf(text))).toEqual([]);
  });
});
