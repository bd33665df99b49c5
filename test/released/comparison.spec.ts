import { describe, expect, it } from 'vitest';
import { answerDifferences } from './answer-differences.ts';
import { apiBreaks } from './api-breaks.ts';
import type { ApiDocument, Operation, Schema } from './api-document.ts';
import { behaviourDifferences } from './behaviour-differences.ts';
import type { Behaviour } from './behaviour.ts';
import { withoutCorrections } from './corrections.ts';
import { interfaceBreaks } from './interfaces.ts';
import { unexplainedCauses } from './new-causes.ts';

const api = (operation: Operation, path = '/v1/jobs/{id}'): ApiDocument => ({ paths: { [path]: { post: operation } } });
const taking = (schema: Schema): ApiDocument =>
  api({ requestBody: { required: true, content: { 'application/json': { schema } } } });
const giving = (schema: Schema): ApiDocument =>
  api({ responses: { 200: { content: { 'application/json': { schema } } } } });
const fields = (properties: Record<string, Schema>, ...required: string[]): Schema => ({
  type: 'object',
  properties,
  required,
});
const text: Schema = { type: 'string' };
const limit = { name: 'limit', in: 'query' };

describe('a program breaks when', () => {
  it.each<[string, ApiDocument, ApiDocument, string]>([
    ['a route goes', api({}), api({}, '/v2/jobs'), 'the route is gone'],
    ['a parameter goes', api({ parameters: [limit] }), api({}), 'the query parameter limit is gone'],
    [
      'a parameter becomes required',
      api({ parameters: [limit] }),
      api({ parameters: [{ ...limit, required: true }] }),
      'the query parameter limit is now required',
    ],
    ['a request loses a field', taking(fields({ a: text })), taking(fields({})), 'request.a is gone'],
    ['a request needs a field', taking(fields({})), taking(fields({ a: text }, 'a')), 'request.a is now required'],
    [
      'a request loses a value',
      taking({ ...text, enum: ['a', 'b'] }),
      taking({ oneOf: [{ ...text, enum: ['a'] }] }),
      'request no longer takes "b"',
    ],
    ['an answer loses a field', giving(fields({ a: text })), giving(fields({})), 'response 200.a is gone'],
    [
      'an answer may lack a field',
      giving(fields({ a: text }, 'a')),
      giving(fields({ a: text })),
      'response 200.a may now be missing',
    ],
    [
      'a closed set in an answer grows',
      giving({ ...text, enum: ['a'] }),
      giving({ ...text, enum: ['a', 'b'] }),
      'response 200 is a closed set, and has gained "b"',
    ],
    ['an answer may be null', giving(text), giving({ ...text, nullable: true }), 'response 200 may now be null'],
    [
      'a type changes',
      giving({ type: 'array', items: text }),
      giving({ type: 'array', items: { type: 'integer' } }),
      'response 200[] was of type string and is integer',
    ],
  ])('%s', (_, was, is, reason) => {
    expect(apiBreaks(was, is)).toEqual([`POST /v1/jobs/{id}: ${reason}`]);
  });

  it('a stored row disappears, or one of its values changes', () => {
    const answer = (...items: object[]) => ({ '/v1/jobs': { status: 200, body: { items } } });
    const was = answer({ id: 'a', state: 'done' }, { id: 'b', state: 'done' });
    expect(answerDifferences(was, answer({ id: 'b', state: 'undone' }))).toEqual([
      'GET /v1/jobs: body.items[a] was {"id":"a","state":"done"} and is missing',
      'GET /v1/jobs: body.items[b].state was "done" and is "undone"',
    ]);
  });
});

describe('a program keeps working when', () => {
  it('the API accepts and returns more than before', () => {
    const was = fields({ a: { ...text, enum: ['a'] } }, 'a');
    const taken = fields({ a: { ...text, enum: ['a', 'b'] }, b: text }, 'a');
    const given = fields({ a: { ...text, 'x-extensible-enum': ['a', 'b'] }, b: text }, 'a');
    expect([...apiBreaks(taking(was), taking(taken)), ...apiBreaks(giving(was), giving(given))]).toEqual([]);
  });

  it('a message is worded differently, and there are new rows and fields', () => {
    const answer = (...body: object[]) => ({ '/v1/jobs': { status: 200, body } });
    const was = answer({ id: 'a', code: 'x', message: 'Mend it.' });
    const is = answer({ id: 'b' }, { id: 'a', code: 'x', message: 'Fix it.', at: 1 });
    expect(answerDifferences(was, is)).toEqual([]);
  });
});

describe('a script breaks when', () => {
  const was = { offers: ['umpire vote', 'umpire vote takes --watch'], requires: [] };

  it('a flag goes', () => {
    expect(interfaceBreaks(was, { ...was, offers: ['umpire vote'] })).toEqual([
      'no longer true: umpire vote takes --watch',
    ]);
  });

  it('a command that it uses requires more, but not when a new command does', () => {
    expect(interfaceBreaks(was, { ...was, requires: ['umpire vote: --node', 'umpire new: --node'] })).toEqual([
      'now required by umpire vote: --node',
    ]);
  });
});

describe('the behaviour of a release', () => {
  const was: Behaviour = {
    exitCodes: { check: 0 },
    exitCodesWhenMuted: { check: 0 },
    csvColumns: { 'jobs --csv': 'state,kind' },
    metricLabels: { umpire_jobs: 'kind,state' },
    series: ['umpire_conformance{state="conformant"}'],
    causes: { 'cluster:a': 'node_down' },
    events: ['alert.opened vote_lost:cluster:a critical'],
    eventFields: ['alert.data.rule'],
  };

  it.each<Partial<Behaviour>>([
    { exitCodes: { check: 1 } },
    { exitCodesWhenMuted: { check: 1 } },
    { csvColumns: { 'jobs --csv': 'kind,state' } },
    { csvColumns: { 'jobs --csv': 'state,kinds' } },
    { metricLabels: {} },
    { metricLabels: { umpire_jobs: 'customer,kind,state' } },
    { series: ['umpire_conformance{state="not-conformant"}'] },
    { causes: { 'cluster:a': 'node_shut_down' } },
    { events: ['alert.opened vote_lost:cluster:a error'] },
    { eventFields: [] },
  ])('is broken by %j', (change) => {
    expect(withoutCorrections('v2.0.0', behaviourDifferences(was, { ...was, ...change }))).toHaveLength(1);
  });

  it('is kept with a new last column, and more events', () => {
    const is = { ...was, csvColumns: { 'jobs --csv': 'state,kind,by' }, events: [...was.events, 'alert.updated'] };
    expect(behaviourDifferences(was, is)).toEqual([]);
  });
});

it('the correction of the advice for a stopped device excuses no other action that loses its host', () => {
  const lostHost = (id: string): string =>
    `GET /v1/incidents/${id}: body.diagnosis.action.hosts had 1 entries and has 0`;
  const corrected =
    'GET /v1/incidents/a: body.diagnosis.action.command was "systemctl start corosync-qdevice" and is "umpire start-device duo"';
  expect(withoutCorrections('v1.0.0', [corrected, lostHost('a'), lostHost('b')])).toEqual([lostHost('b')]);
});

it.each([
  ['v0.1.0', 'v1.2.0', 'GET /v1/sealing: body.keys[a].sealed was 11 and is 15'],
  ['v1.2.0', 'v2.0.0', 'GET /readyz: body.checked had 2 entries and has 3'],
])('a correction of %s does not excuse %s', (earlier, later, line) => {
  expect([withoutCorrections(earlier, [line]), withoutCorrections(later, [line])]).toEqual([[], [line]]);
});

it('a new cause is reported until somebody has said that it splits none', () => {
  const withCauses = (...causes: string[]): ApiDocument => ({
    paths: {},
    components: { schemas: { Diagnosis: fields({ cause: { ...text, enum: causes } }) } },
  });
  const today = withCauses('node_down', 'node_shut_down', 'umpire_backup_failing');
  const explained = { umpire_backup_failing: 'No incident.' };
  expect(unexplainedCauses(withCauses('node_down'), today, explained)).toEqual(['node_shut_down']);
});
