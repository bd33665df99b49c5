import { t } from '../words/translate.ts';
import { Action } from './action.tsx';
import { askToDelete } from './form.tsx';

/** A button that first names the thing, and what deleting it means. */
export const Delete = ({ name, means, run }: { name: string; means: string; run: () => Promise<unknown> }) => (
  <Action opens={() => askToDelete(name, means, run)}>{t('Delete')}</Action>
);
