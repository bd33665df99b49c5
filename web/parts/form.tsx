import { isValidElement, type ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { isMsp } from '../service/session.ts';
import { t } from '../words/translate.ts';
import { ignoresPresses, useAttempt } from './attempt.ts';
import { closeDialog, show } from './dialog.tsx';
import { FieldView, valuesOf, type Field } from './field.tsx';
import { Failure, Findings } from './findings.tsx';
import { objectionsTo } from './objections.ts';

/** The values that differ from those that the form began with. One that was emptied is null. */
export type Changed<Values> = {
  [Name in keyof Values]?: undefined extends Values[Name] ? Values[Name] | null : Values[Name];
};

export interface FormProps<Values> {
  readonly intro?: ComponentChildren;
  readonly fields?: readonly (Field | false)[];
  /** Fields that most people can leave alone. */
  readonly rarely?: readonly Field[];
  /** Says what it does. */
  readonly button?: string;
  /** The service validates the values, and the form shows its objections. */
  readonly submit: (values: Values, changed: Changed<Values>) => unknown;
  readonly children?: ComponentChildren;
}

type Entered = Readonly<Record<string, unknown>>;

const changesTo = (before: Entered, values: Entered): Entered =>
  Object.fromEntries(
    Object.keys({ ...before, ...values })
      .filter((name) => JSON.stringify(before[name]) !== JSON.stringify(values[name]))
      .map((name) => [name, values[name] ?? null]),
  );

const unfold = (element: Element): void => element.closest('details')?.setAttribute('open', '');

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
  const form = useRef<HTMLFormElement>(null);
  const entered = (): Entered => {
    const { [CONFIRMATION]: _typed, ...values } = form.current ? valuesOf(form.current, [...fields, ...rarely]) : {};
    return values;
  };
  const saved = useRef<Entered>({});
  useLayoutEffect(() => void (saved.current = entered()), []);
  const send = async (): Promise<void> => {
    const values = entered();
    await submit(values as Values, changesTo(saved.current, values) as Changed<Values>);
    saved.current = values;
  };

  const { byField, others } = objectionsTo([...fields, ...rarely], error);
  useLayoutEffect(() => {
    const objections = [...(form.current?.querySelectorAll('small[role=alert]') ?? [])];
    objections.forEach(unfold);
    objections[0]?.scrollIntoView({ block: 'center' });
  }, [error]);
  const view = (field: Field) => <FieldView key={field.name} {...field} objection={byField.get(field.name)} />;
  return (
    <form
      ref={form}
      class="stack"
      onInvalidCapture={({ target }) => unfold(target as Element)}
      onSubmit={(event) => {
        event.preventDefault();
        run(send);
      }}
    >
      {typeof intro === 'string' ? <p>{intro}</p> : intro}
      {fields.map(view)}
      {children}
      {rarely.length > 0 && (
        <details>
          <summary>{t('Options')}</summary>
          <div class="stack">{rarely.map(view)}</div>
        </details>
      )}
      {byField.size === 0 ? <Failure error={error} /> : <Findings of={others} />}
      <div class="acts">
        <button class="primary" aria-busy={isBusy} aria-disabled={ignoresPresses}>
          {button}
        </button>
      </div>
    </form>
  );
};

/** Shows a form in the dialog. If `submit` returns something to show, such as a next step, that replaces the form. */
export const ask = <Values = object,>(title: string, { submit, ...form }: FormProps<Values>): void => {
  const submitAndClose = async (values: Values, changed: Changed<Values>): Promise<void> => {
    const result = await submit(values, changed);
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

/** A customer's token has no choice. */
export const customerField = (type: Field['type'] = 'customer'): Field | false =>
  isMsp() && { name: 'customerId', label: t('Only for this customer'), type, isOptional: true };

export const REASON: Field = { name: 'reason', label: t('Reason') };

export const optionsOf = (...values: string[]): Record<string, string> =>
  Object.fromEntries(values.map((value) => [value, value]));
