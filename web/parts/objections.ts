import { UmpireError, type Finding } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import type { Field } from './field.tsx';

const concerns = ({ subject, params: { field } }: Finding, { name, sends = name }: Field): boolean =>
  `.${typeof field === 'string' ? field : subject}.`.includes(`.${sends}.`);

/** In the words and the unit of the field. */
const sentenceOf = ({ subject, message, params }: Finding, { label, unit = 1 }: Field): string => {
  const { minimum, maximum, mistake } = params;
  const limits = [
    typeof minimum === 'number' && t('Enter at least {n}.', { n: Math.ceil(minimum / unit) }),
    typeof maximum === 'number' && t('Enter at most {n}.', { n: Math.floor(maximum / unit) }),
  ].filter(Boolean);
  if (limits.length > 0) return limits.join(' ');
  if (mistake === 'short') return t('This is missing, or too short.');
  if (mistake === 'long') return t('This is too long.');
  if (mistake === 'form') return t('This is not valid here.');
  if (mistake === 'subject') return t('Choose one cluster, customer or arbiter.');
  return message.startsWith(`${subject}: `) ? label + message.slice(subject.length) : message;
};

/** Divides a refusal into what it says about each field, by the field's name, and the findings that concern none. */
export const objectionsTo = (
  fields: readonly Field[],
  error: unknown,
): { readonly byField: ReadonlyMap<string, string>; readonly others: readonly Finding[] } => {
  const byField = new Map<string, string>();
  const others: Finding[] = [];
  for (const finding of error instanceof UmpireError ? error.findings : []) {
    const isAboutField = finding.code === 'invalid_field' || 'field' in finding.params;
    const field = isAboutField && fields.findLast((each) => concerns(finding, each));
    if (field) byField.set(field.name, sentenceOf(finding, field));
    else others.push(finding);
  }
  return { byField, others };
};
