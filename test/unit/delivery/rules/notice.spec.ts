import { describe, expect, it } from 'vitest';
import { isFor } from '../../../../src/delivery/rules/notice.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { FORMATS } from '../../../../src/delivery/rules/receivers/formats.ts';
import { messageOf } from '../../../../src/delivery/rules/receivers/message.ts';

const opened = (customerId: string | null) => ({ event: 'alert.opened', customerId }) as const;

describe('recipients of a notice', () => {
  it('include listeners to all customers, also for notices about the MSP', () => {
    const all = { customerId: null, events: null, format: 'umpire' } as const;
    expect(isFor(opened('a'), all)).toBe(true);
    expect(isFor(opened(null), all)).toBe(true);
  });

  it('include listeners to one customer only for notices about that customer', () => {
    const ofA = { customerId: 'a', events: null, format: 'umpire' } as const;
    expect(isFor(opened('a'), ofA)).toBe(true);
    expect(isFor(opened('b'), ofA)).toBe(false);
    expect(isFor(opened(null), ofA)).toBe(false);
  });

  it('include only those who subscribe to the event', () => {
    const chosen = { customerId: null, events: ['alert.resolved'], format: 'umpire' } as const;
    expect(isFor(opened('a'), chosen)).toBe(false);
    expect(isFor({ event: 'alert.resolved', customerId: 'a' }, chosen)).toBe(true);
    expect(isFor({ event: 'test', customerId: 'a' }, chosen)).toBe(false);
  });

  it.each([
    ['a mailbox', undefined, null, ['incident.opened']],
    ['a pager that has chosen alerts', 'pagerduty', ['alert.opened'], ['incident.opened']],
    ['a program', 'umpire', null, ['alert.opened']],
    ['a program that has chosen incidents', 'umpire', ['incident.opened'], ['incident.opened']],
  ] as const)('include %s for either alerts or incidents', (_, format, events, expected) => {
    const listener = { customerId: null, events, ...(format && { format }) };
    const opening = ['alert.opened', 'incident.opened'] as const;
    expect(opening.filter((event) => isFor({ event, customerId: 'a' }, listener))).toEqual(expected);
  });

  it('include subscribers of finished reports when a report fails', () => {
    const failed = { event: 'report.failed', customerId: 'a' } as const;
    expect(isFor(failed, { customerId: 'a', events: ['report.ready'] })).toBe(true);
    expect(isFor(failed, { customerId: null, events: null })).toBe(true);
    expect(isFor(failed, { customerId: 'a', events: ['alert.opened'] })).toBe(false);
  });
});

describe('a checkpoint of the audit log', () => {
  const checkpoint = { event: 'audit.checkpoint', customerId: null } as const;

  it('goes only to those who subscribe to it explicitly, for any customer', () => {
    expect(isFor(checkpoint, { customerId: 'a', events: ['audit.checkpoint'] })).toBe(true);
    expect(isFor(checkpoint, { customerId: null, events: ['alert.opened', 'audit.checkpoint'] })).toBe(true);
    expect(isFor(checkpoint, { customerId: null, events: null })).toBe(false);
    expect(isFor(checkpoint, { customerId: null, events: ['alert.opened'] })).toBe(false);
  });
});

describe('the payload', () => {
  const notice = { event: 'alert.opened', occurredAt: instant(0), data: { state: 'lost', name: 'Ü' } } as const;

  it('follows Standard Webhooks and adds a sequence', () => {
    const message = messageOf({ ...notice, id: 'n', subject: '', text: '' });
    const call = FORMATS.umpire.call(message, { url: '', credential: '', options: {}, sequence: 7, ticket: null });
    expect(JSON.stringify(call?.body)).toBe(
      '{"type":"alert.opened","timestamp":"1970-01-01T00:00:00.000Z","sequence":7,"data":{"state":"lost","name":"Ü"}}',
    );
  });
});
