import { loadRareTexts } from '../words/translate.ts';
import type * as Rare from './rare-pages.ts';

/** Their texts come first, because a module translates its constants as it loads. */
export const loadRarePages = async (): Promise<typeof Rare> => {
  await loadRareTexts();
  return import('./rare-pages.ts');
};

/* These dialogs are loaded with the rare pages. */

export const planCampaign = async (...args: Parameters<typeof Rare.planCampaign>): Promise<void> =>
  (await loadRarePages()).planCampaign(...args);

export const showHelp = async (): Promise<void> => (await loadRarePages()).showHelp();
