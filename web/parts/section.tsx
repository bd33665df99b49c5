import type { ComponentChildren } from 'preact';
import { linkHere, query } from '../frame/address.ts';
import { age, dayAndTime, iso } from '../words/format.ts';
import type { Tone } from '../words/terms.ts';

interface SectionProps {
  readonly title: string;
  readonly hint?: ComponentChildren;
  readonly actions?: ComponentChildren;
  /** Makes it a call for attention. */
  readonly tone?: Tone;
  readonly class?: string;
  readonly children?: ComponentChildren;
}

export const Section = ({ title, hint, actions, tone, children, class: more = '' }: SectionProps) => (
  <section class={`sheet section ${tone ? `call ${tone}` : ''} ${more}`}>
    <div class="row">
      <h2>{title}</h2>
      {hint && <span class="soft">{hint}</span>}
      <span class="acts end">{actions}</span>
    </div>
    {children}
  </section>
);

/** Leaves out the rows without a value. */
export const Facts = ({ rows }: { rows: readonly (readonly [string, ComponentChildren])[] }) => (
  <dl>
    {rows.map(
      ([name, value]) =>
        (value || value === 0) && (
          <>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </>
        ),
    )}
  </dl>
);

interface ChipsProps {
  readonly name: string;
  readonly options: Readonly<Record<string, string>>;
  /** By default the one in the address. */
  readonly chosen?: string;
}

/** Links that choose one value in the address. */
export const Chips = ({ name, options, chosen = query()[name] ?? '' }: ChipsProps) => (
  <span class="chips">
    {Object.entries(options).map(([value, label]) => (
      <a href={linkHere({ [name]: value })} aria-current={chosen === value ? 'true' : undefined}>
        {label}
      </a>
    ))}
  </span>
);

/** A time, with the exact one on hover. */
export const When = ({ at, as = dayAndTime }: { at: string | null | undefined; as?: (time: string) => string }) =>
  at ? (
    <time dateTime={at} title={`${dayAndTime(at)} (${iso(at).slice(11, 19)} UTC)`}>
      {as(at)}
    </time>
  ) : null;

export const Age = ({ of }: { of: string | null | undefined }) => <When at={of} as={age} />;
