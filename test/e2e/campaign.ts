import { expect } from 'vitest';
import { until } from '../lab/waiting.ts';
import type { Client } from './client.ts';

/** Waits until a campaign meets the condition, even across a service outage. */
export const campaignOnce = async <Campaign>(
  client: Client,
  id: string,
  isSo: (campaign: Campaign) => boolean,
  withinMs: number,
): Promise<Campaign> => {
  const seen: Campaign[] = [];
  const look = async (): Promise<boolean> => {
    const campaign = await client.get<Campaign>(`/v1/campaigns/${id}`).catch(() => null);
    if (campaign) seen.push(campaign);
    return campaign !== null && isSo(campaign);
  };
  await until('the campaign has not reached the expected state', look, { withinMs, everyMs: 200 });
  return seen.at(-1) ?? expect.fail('no campaign');
};
