import type { Field } from '../../parts/field.tsx';
import { t } from '../../words/translate.ts';

export const voteAddressField = (value?: string | null): Field => ({
  name: 'voteAddress',
  label: t('Vote address'),
  hint: t('If the nodes reach the machine at another address than Umpire does.'),
  value,
  isOptional: true,
});
