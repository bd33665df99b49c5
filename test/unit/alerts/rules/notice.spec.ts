import { describe, expect, it } from 'vitest';
import {
  noticeData,
  urgencyOf,
  withCustomerFirst,
  type Names,
  type NoticeAlert,
} from '../../../../src/alerts/rules/notice.ts';
import { NOT_URGENT } from '../../../../src/delivery/rules/notice.ts';
import { anyError } from '../../any-finding.ts';
import { at } from './alert-world.ts';

const alert: NoticeAlert = {
  id: 'alert-1',
  dedupKey: 'vote_absent:cluster:cluster-1',
  rule: 'vote_absent',
  severity: 'critical',
  subject: { kind: 'cluster', id: 'cluster-1' },
  jobId: null,
  summary: 'Cluster duo runs without the vote.',
  findings: [anyError('qnetd_down', 'north', 'qnetd does not run.')],
  details: { vote: { state: 'at-risk', lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } } },
  since: at(0),
  openedAt: at(1),
  updatedAt: at(1),
  resolvedAt: null,
  resolution: null,
  updates: 0,
  recurrences: 0,
  ticket: null,
};
const names: Names = {
  customer: { id: 'customer-1', name: 'Bakery', externalRefs: [{ system: 'psa', id: '4711' }] },
  cluster: { id: 'cluster-1', name: 'duo' },
  arbiter: { id: 'arbiter-1', name: 'north' },
};
const resolved: NoticeAlert = {
  ...alert,
  resolvedAt: at(90),
  resolution: 'healthy',
  ticket: { system: 'psa', id: 'T1' },
};

describe('data for ticket systems', () => {
  it('contains everything needed to open a ticket', () => {
    expect(noticeData('open', alert, names)).toEqual({
      action: 'open',
      alertId: 'alert-1',
      dedupKey: 'vote_absent:cluster:cluster-1',
      rule: 'vote_absent',
      severity: 'critical',
      subject: { kind: 'cluster', id: 'cluster-1' },
      summary: 'Cluster duo runs without the vote.',
      description: expect.stringMatching(
        /^Cluster duo.*\n- north: qnetd does not run\.\nWhat to do: Check that qnetd/s,
      ) as string,
      customer: { id: 'customer-1', name: 'Bakery', externalRefs: [{ system: 'psa', id: '4711' }] },
      cluster: { id: 'cluster-1', name: 'duo' },
      arbiter: { id: 'arbiter-1', name: 'north' },
      vote: { state: 'at-risk', lossesSurvived: { withArbiter: 1, withoutArbiter: 0 } },
      findings: alert.findings,
      since: '2026-11-22T10:00:00.000Z',
      openedAt: '2026-11-22T10:00:01.000Z',
      updatedAt: '2026-11-22T10:00:01.000Z',
      resolvedAt: null,
      resolution: null,
      updates: 0,
      recurrences: 0,
      ticket: null,
      links: {
        alert: '/v1/alerts/alert-1',
        customer: '/v1/customers/customer-1',
        arbiter: '/v1/arbiters/arbiter-1',
        cluster: '/v1/clusters/cluster-1',
        vote: '/v1/clusters/cluster-1/vote',
        history: '/v1/clusters/cluster-1/vote-history',
      },
    });
  });

  it('names the ticket to close and the reason', () => {
    expect(noticeData('resolve', resolved, names)).toMatchObject({
      action: 'resolve',
      dedupKey: alert.dedupKey,
      ticket: { system: 'psa', id: 'T1' },
      description: 'The problem is over. The alert was: Cluster duo runs without the vote.',
    });
    expect(noticeData('resolve', { ...resolved, resolution: 'disabled' }, names)['description']).toContain('disabled');
    expect(noticeData('resolve', { ...resolved, resolution: 'gone' }, names)['description']).toContain(
      'no longer monitors',
    );
  });

  it('has no customer for the MSP’s resources, and no dead links', () => {
    const data = noticeData(
      'open',
      { ...alert, jobId: 'job-1' },
      { customer: null, cluster: null, arbiter: names.arbiter },
    );
    expect(data).toMatchObject({ customer: null, cluster: null });
    expect(data['links']).toEqual({
      alert: '/v1/alerts/alert-1',
      arbiter: '/v1/arbiters/arbiter-1',
      job: '/v1/jobs/job-1',
    });
  });
});

describe('the order of waiting notices', () => {
  it('depends on severity, then on the order of the rules', () => {
    const waiting = [
      { rule: 'vote_lost', severity: 'warning' },
      { rule: 'vote_absent', severity: 'critical' },
      { rule: 'not_conformant', severity: 'error' },
      { rule: 'vote_lost', severity: 'critical' },
    ] as const;
    expect(waiting.toSorted((a, b) => urgencyOf(a) - urgencyOf(b)).map(({ rule }) => rule)).toEqual([
      'vote_lost',
      'vote_absent',
      'not_conformant',
      'vote_lost',
    ]);
    expect(Math.max(...waiting.map(urgencyOf))).toBeLessThan(NOT_URGENT);
  });
});

it('a title begins with the customer, whose name leaves room for the problem', () => {
  expect(withCustomerFirst('No vote', names)).toBe('Bakery/duo: No vote');
  const withoutCustomer = { customer: null, cluster: null, arbiter: names.arbiter };
  expect(withCustomerFirst('No vote', withoutCustomer)).toBe('No vote');
  const customer = { id: 'id', name: 'B'.repeat(200), externalRefs: [] };
  expect(withCustomerFirst('No vote', { ...withoutCustomer, customer })).toBe(`${'B'.repeat(39)}…: No vote`);
});
