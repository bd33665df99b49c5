import { afterAll, afterEach, beforeAll, describe, expect, it } from 'vitest';
import { readConfig, type AccessConfig } from '../../../../src/platform/config/config.ts';
import { GENEROUS, startApp, type Agent, type TestApp } from '../../app.ts';
import { startCampaignApp, type CampaignApp } from '../../campaigns/campaign-app.ts';

/** The names of the metric families in a scrape, except those about the process itself. */
const familiesIn = (text: string): string[] =>
  [...text.matchAll(/^# TYPE (umpire_\S+)/gm)].map(([, name = '']) => name).filter((name) => !OWN.test(name));
const OWN = /^umpire_(http|queue|ssh|reports|deliver|job_duration|backup|disk)/;

describe('the fleet metrics', () => {
  let app: CampaignApp;
  beforeAll(async () => {
    app = await startCampaignApp();
  });
  afterAll(() => app.close());

  const scrape = async (agent: Agent) => {
    const { text } = await agent.get('/metrics').expect(200);
    const all = (label: string) => [...text.matchAll(new RegExp(`[{,]${label}="([^"]*)"`, 'g'))].map(([, at]) => at);
    return { text, customers: [...new Set(all('customer'))].toSorted(), arbiters: [...new Set(all('arbiter'))] };
  };

  it('cover all customers for the MSP’s tokens', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'] });
    const { customers, arbiters } = await scrape(agent);
    expect(customers).toEqual(['one', 'three', 'two']);
    expect(arbiters.length).toBe(2);
  });

  it('cover only the customer of the token, without arbiters', async () => {
    const { agent } = await app.tokenFor({ scopes: ['read'], customerId: app.customerIds[1] ?? '' });
    const { text, customers, arbiters } = await scrape(agent);
    expect({ customers, arbiters }).toEqual({ customers: ['two'], arbiters: [] });
    expect(text.match(/^umpire_vote_state\{/gm)).toHaveLength(2);
    expect(text).toMatch(/^umpire_fleet_read 1$/m);
  });
});

describe('scraping without a token', () => {
  let app: TestApp;
  afterEach(() => app.close());
  const families = async (access: Partial<AccessConfig>, headers: Record<string, string> = {}) => {
    app = await startApp({ config: { access: { ...GENEROUS, ...access } } });
    const { text } = await app.nobody.get('/metrics').set(headers).expect(200);
    expect(text).toMatch(/^process_cpu_seconds_total \d/m);
    return familiesIn(text);
  };
  const PROXY = ['127.0.0.0/8'];
  const read = readConfig({});
  const DEFAULTS = 'config' in read ? read.config.access : GENEROUS;

  it.each<[string, Partial<AccessConfig>, Record<string, string>]>([
    ['from an allowed address', {}, {}],
    [
      'from an allowed address behind a trusted proxy',
      { trustProxy: PROXY, metricsAllow: ['192.0.2.7/32'] },
      { 'X-Forwarded-For': '192.0.2.7' },
    ],
  ])('%s returns the fleet metrics', async (_, access, headers) => {
    expect(await families(access, headers)).toContain('umpire_vote_state');
  });

  it.each<[string, Partial<AccessConfig>, Record<string, string>]>([
    ['from this machine, where a proxy may be, by default (invariant 51)', DEFAULTS, {}],
    ['from elsewhere', { metricsAllow: ['192.0.2.7/32'] }, {}],
    ['behind an untrusted proxy', {}, { 'X-Forwarded-For': '127.0.0.1' }],
    ['behind an untrusted proxy that uses another header', {}, { Forwarded: 'for=127.0.0.1' }],
    ['behind a trusted proxy that uses another header', { trustProxy: PROXY }, { Forwarded: 'for=192.0.2.7' }],
    [
      'from another address behind a trusted proxy',
      { trustProxy: PROXY },
      { 'X-Forwarded-For': '127.0.0.1, 192.0.2.7' },
    ],
  ])('%s returns only the process metrics', async (_, access, headers) => {
    expect(await families(access, headers)).toEqual([]);
  });
});
