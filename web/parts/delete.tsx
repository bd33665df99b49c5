import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { ask } from './form.tsx';

export const askToDelete = (name: string, means: string, remove: () => Promise<unknown>): void =>
  ask(t('Delete {name}?', { name }), { intro: means, button: t('Delete'), submit: remove });

/** A button that first names the thing, and what deleting it means. */
export const Delete = ({ name, means, run }: { name: string; means: string; run: () => Promise<unknown> }) => (
  <Action opens={() => askToDelete(name, means, run)}>{t('Delete')}</Action>
);
