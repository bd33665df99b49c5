import { isValidElement, type ComponentChildren } from 'preact';
import { isMsp } from '../service/session.ts';
import { t } from '../words/translate.ts';
import { useAttempt } from './attempt.ts';
import { closeDialog, show } from './dialog.tsx';
import { FieldView, valuesOf, type Field } from './field.tsx';
import { Failure } from './findings.tsx';

export interface FormProps<Values> {
  readonly intro?: ComponentChildren;
  readonly fields?: readonly (Field | false)[];
  /** Fields that most people can leave alone. */
  readonly rarely?: readonly Field[];
  /** Says what it does. */
  readonly button?: string;
  /** The service validates the values, and the form shows its objections. */
  readonly submit: (values: Values) => unknown;
  readonly children?: ComponentChildren;
}

export const Form = <Values,>({
  intro,
  fields: all = [],
  rarely = [],
  button = t('Save'),
  submit,
  children,
}: FormProps<Values>) => {
  const { isBusy, error, run } = useAttempt();
  const fields = all.filter((field) => field !== false);
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        const values = valuesOf(event.currentTarget, [...fields, ...rarely]);
        delete values[CONFIRMATION];
        run(() => submit(values as Values));
      }}
    >
      {typeof intro === 'string' ? <p>{intro}</p> : intro}
      {fields.map((field) => (
        <FieldView key={field.name} {...field} />
      ))}
      {children}
      {rarely.length > 0 && (
        <details>
          <summary>{t('Options')}</summary>
          <div class="stack">
            {rarely.map((field) => (
              <FieldView key={field.name} {...field} />
            ))}
          </div>
        </details>
      )}
      <Failure error={error} />
      <div class="acts">
        <button class="primary" aria-busy={isBusy}>
          {button}
        </button>
      </div>
    </form>
  );
};

/** Shows a form in the dialog. If `submit` returns something to show, such as a next step, that replaces the form. */
export const ask = <Values = object,>(title: string, { submit, ...form }: FormProps<Values>): void => {
  const submitAndClose = async (values: Values): Promise<void> => {
    const result = await submit(values);
    if (isValidElement(result)) show(title, result);
    else closeDialog();
  };
  show(title, <Form {...form} submit={submitAndClose} />);
};

const CONFIRMATION = 'confirmation';

/** Only for what cannot be undone. */
export const typedConfirmation = (text: string): Field => ({
  name: CONFIRMATION,
  label: t('This cannot be undone. Type “{text}” to confirm.', { text }),
  mustBe: text,
});

export const askToDelete = (name: string, remove: () => Promise<unknown>): void =>
  ask(t('Delete {name}?', { name }), { button: t('Delete'), submit: remove });

/** A customer's token has no choice. */
export const customerField = (): Field | false =>
  isMsp() && { name: 'customerId', label: t('Only for this customer'), type: 'customer', isOptional: true };

export const REASON: Field = { name: 'reason', label: t('Reason') };

export const optionsOf = (...values: string[]): Record<string, string> =>
  Object.fromEntries(values.map((value) => [value, value]));
