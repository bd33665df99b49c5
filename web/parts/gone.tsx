import { address } from '../frame/address.ts';
import { t } from '../words/translate.ts';
import { Heading } from './heading.tsx';

const TITLES: Readonly<Record<string, string>> = {
  clusters: t('There is no such cluster'),
  arbiters: t('There is no such arbiter'),
  customers: t('There is no such customer'),
};

/** In place of the page of one thing. */
export const Gone = () => (
  <Heading
    title={TITLES[address.value.pathname.split('/')[1] ?? ''] ?? t('There is no such page')}
    lead={t('It has been removed, or the link is wrong.')}
    tone="unknown"
  />
);
