import type * as Rare from './rare-pages.ts';

/* These dialogs are loaded with the rare pages. */

export const chooseClusterChange = async (...args: Parameters<typeof Rare.chooseClusterChange>): Promise<void> =>
  (await import('./rare-pages.ts')).chooseClusterChange(...args);

export const planCampaign = async (...args: Parameters<typeof Rare.planCampaign>): Promise<void> =>
  (await import('./rare-pages.ts')).planCampaign(...args);
