import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { useOnce } from '../service/live.ts';
import { firstOf, umpire } from '../service/umpire.ts';
import { t } from '../words/translate.ts';
import { pathOf } from './command.tsx';

type Options = Readonly<Record<string, string>>;
type Named = { readonly id: string; readonly name: string };

/** One input of a form, and the field of the request that it fills. */
export interface Field {
  readonly name: string;
  readonly label: string;
  /** `words`: a list, separated by commas or spaces. `several`: any number of the options. By default text, or one of the options. */
  readonly type?:
    | 'number'
    | 'password'
    | 'check'
    | 'words'
    | 'lines'
    | 'several'
    | 'datetime-local'
    | 'date'
    | Findable;
  readonly options?: Options;
  readonly value?: string | number | boolean | readonly string[] | null | undefined;
  readonly hint?: string | undefined;
  /** The record that a search field begins with. */
  readonly chosen?: Named | undefined;
  /** For a name that may also be new. */
  readonly suggests?: Findable;
  readonly isOptional?: boolean;
  /** The only text that it accepts. */
  readonly mustBe?: string;
  /** The field of the request, if that has another name. The service's objections to it are shown here. */
  readonly sends?: string;
  /** How many of the request's units make one of this field: 1440 if it asks for days, and minutes are sent. */
  readonly unit?: number;
}

/** The records that can be chosen by name. */
const FINDERS = {
  customer: async (q: string): Promise<Named[]> =>
    (await (q ? umpire.search.find({ q, type: 'customer' }) : umpire.customers.list())).items,
  reportCustomer: async (): Promise<Named[]> => (await firstOf(Infinity, umpire.reports.customers)).items,
  arbiter: async (q: string): Promise<Named[]> =>
    (await (q ? umpire.search.find({ q, type: 'arbiter' }) : umpire.arbiters.list())).items,
  cluster: async (q: string): Promise<Named[]> =>
    (await umpire.clusters.list({ q: q.replaceAll('/', ' ').split(' ').slice(-6).join(' ') })).items.map((one) => ({
      id: one.id,
      name: pathOf(one),
    })),
  credential: async (): Promise<Named[]> => (await umpire.credentials.list({ limit: 500 })).items,
};
type Findable = keyof typeof FINDERS;

/** People type a name, and the form gets its id. The service does the searching. */
const Picker = ({ name, isOptional, type, suggests, chosen: first }: Field & { type: Findable }) => {
  const [text, setText] = useState(first?.name ?? '');
  const { value: found = [] } = useOnce(() => FINDERS[type](text.trim()), [text]);
  const list = useId();
  const input = useRef<HTMLInputElement>(null);
  const [chosen, namesake] =
    text === first?.name ? [first] : found.filter((one) => one.name.toLowerCase() === text.trim().toLowerCase());
  const complaint = namesake
    ? t('Several have this name. Rename one of them.')
    : text && !chosen && !suggests
      ? t('Choose one from the list.')
      : '';
  useLayoutEffect(() => input.current?.setCustomValidity(complaint), [complaint]);
  return (
    <>
      <input
        ref={input}
        list={list}
        defaultValue={first?.name}
        required={!isOptional}
        autocomplete="off"
        onInput={(event) => setText(event.currentTarget.value)}
      />
      <datalist id={list}>
        {found.map((one) => (
          <option value={one.name} />
        ))}
      </datalist>
      <input type="hidden" name={name} value={suggests ? text : (chosen?.id ?? '')} />
    </>
  );
};

const Choice = ({ name, options, value }: Pick<Field, 'name' | 'value'> & { options: Options }) => {
  const [chosen, choose] = useState(value);
  return (
    <select name={name} onChange={(event) => choose(event.currentTarget.value)}>
      {Object.entries(options).map(([key, text]) => (
        <option value={key} selected={key === chosen}>
          {text}
        </option>
      ))}
    </select>
  );
};

const TypedText = ({ name, mustBe }: { name: string; mustBe: string }) => (
  <input
    name={name}
    required
    autocomplete="off"
    onInput={({ currentTarget: input }) =>
      input.setCustomValidity(input.value.trim() === mustBe ? '' : t('Type exactly “{text}”.', { text: mustBe }))
    }
  />
);

/** The browser can only require one box, so all are required while none is ticked. */
const Boxes = ({ name, options = {}, value, isOptional }: Field) => {
  const [ticked, setTicked] = useState<readonly string[]>(Array.isArray(value) ? value : []);
  return Object.entries(options).map(([key, text]) => (
    <label class="check">
      <input
        type="checkbox"
        name={name}
        value={key}
        checked={ticked.includes(key)}
        required={!isOptional && ticked.length === 0}
        onChange={() => setTicked(ticked.includes(key) ? ticked.filter((one) => one !== key) : [...ticked, key])}
      />{' '}
      {text}
    </label>
  ));
};

const Input = (field: Field) => {
  const { name, type, options, value, isOptional, mustBe } = field;
  const common = { name, required: !isOptional, defaultValue: String(value ?? '') };
  if (field.suggests ?? (type && type in FINDERS))
    return <Picker {...field} type={field.suggests ?? (type as Findable)} />;
  if (type === 'lines') return <textarea {...common} class="mono" rows={4} spellcheck={false} />;
  if (mustBe !== undefined) return <TypedText name={name} mustBe={mustBe} />;
  if (!options) return <input {...common} type={(type === 'words' ? 'text' : type) as 'text'} autocomplete="off" />;
  return <Choice name={name} options={isOptional ? { '': '–', ...options } : options} value={value} />;
};

export const FieldView = ({ objection, ...field }: Field & { objection?: string | undefined }) => {
  const { name, label, type, value, hint, isOptional } = field;
  const below = objection ? <small role="alert">{objection}</small> : hint && <small>{hint}</small>;
  if (type === 'several')
    return (
      <fieldset>
        <legend>{label}</legend>
        <Boxes {...field} />
        {below}
      </fieldset>
    );
  if (type === 'check')
    return (
      <label class="check">
        <input type="checkbox" name={name} defaultChecked={value === true} />
        <span>
          {label} {below}
        </span>
      </label>
    );
  return (
    <label>
      <strong>
        {label} {isOptional && <span class="soft">{t('(optional)')}</span>}
      </strong>
      <Input {...field} />
      {below}
    </label>
  );
};

const valueOf = ({ name, type }: Field, data: FormData): unknown => {
  if (type === 'check') return data.has(name);
  if (!data.get(name)) return undefined;
  if (type === 'several') return data.getAll(name);
  const text = (data.get(name) as string).trim();
  if (type === 'number') return Number(text);
  if (type === 'words') return text.split(/[\s,;]+/).filter(Boolean);
  return type === 'datetime-local' ? new Date(text).toISOString() : text;
};

/** The values of a form as the API takes them. Empty ones are left out. */
export const valuesOf = (form: HTMLFormElement, fields: readonly Field[]): Record<string, unknown> => {
  const data = new FormData(form);
  return Object.fromEntries(
    fields.map((field) => [field.name, valueOf(field, data)] as const).filter(([, value]) => value !== undefined),
  );
};
