import { describe, expect, it } from 'vitest';
import { withLink } from '../../../../src/delivery/rules/notice.ts';
import type { Notice } from '../../../../src/kernel/notice.ts';
import { instant } from '../../../../src/kernel/time.ts';

const NOTICE: Notice = {
  event: 'alert.opened',
  customerId: null,
  occurredAt: instant(0),
  page: '/alerts/1',
  data: { links: { alert: '/v1/alerts/1' } },
  subject: 'Lost',
  text: 'No quorum.\n',
};

describe('the link in a notice', () => {
  it('is added to the links of a webhook and to the end of a mail', () => {
    expect(withLink(NOTICE, 'https://umpire.example')).toMatchObject({
      data: { links: { alert: '/v1/alerts/1', page: 'https://umpire.example/alerts/1' } },
      text: 'No quorum.\n\nhttps://umpire.example/alerts/1\n',
    });
  });

  it.each([false, true])('to the manual becomes absolute, in the text and in the data (customer only: %s)', (is) => {
    const next = 'Run it alone (/manual/how-to/run-alone#end-it).';
    const notice = { ...NOTICE, text: next, data: { diagnosis: { next } }, isForCustomerOnly: is };
    const absolute = 'Run it alone (https://umpire.example/manual/how-to/run-alone#end-it).';
    expect(withLink(notice, 'https://umpire.example')).toMatchObject({
      text: expect.stringContaining(absolute),
      data: { diagnosis: { next: absolute } },
    });
  });

  it('is left out without a public address, and from the signed text of a checkpoint', () => {
    expect(withLink(NOTICE, null)).toEqual(NOTICE);
    expect(withLink({ ...NOTICE, event: 'audit.checkpoint' }, 'https://umpire.example').text).toBe(NOTICE.text);
  });
});
