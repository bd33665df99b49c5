import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { STATES, type StateName, type Tone } from '../words/terms.ts';
import { CustomerLink, type OfCustomer } from './links.tsx';
import { State } from './state.tsx';

const ICONS: Readonly<Record<Tone, string>> = {
  ok: '<circle cx="8" cy="8" r="6" fill="#2a7350"/>',
  risk: '<path d="M8 1l7 13H1z" fill="#e08a00"/>',
  serious: '<path d="M5 1h6l4 4v6l-4 4H5l-4-4V5zM4 7v2h8V7z" fill="#d9531e"/>',
  lost: '<path d="M3 3l10 10M13 3L3 13" stroke="#d1243c" stroke-width="3.5"/>',
  unknown: '<circle cx="8" cy="8" r="5" fill="none" stroke="#888" stroke-width="2" stroke-dasharray="2 2"/>',
  busy: '<path d="M8 1l7 7-7 7-7-7z" fill="#4a72e0"/>',
};

interface HeadingProps {
  /** A sentence. It is also the title of the tab. */
  readonly title: string;
  /** Shown before the title. */
  readonly state?: StateName;
  /** The icon of the tab, if there is no state. */
  readonly tone?: Tone;
  /** Begins the headline, and the title of the tab. */
  readonly customer?: OfCustomer;
  /** What the page is about, if the title does not say it. */
  readonly name?: string;
  readonly above?: ComponentChildren;
  readonly lead?: ComponentChildren;
  /** The actions of the page. */
  readonly children?: ComponentChildren;
}

export const Heading = ({
  title,
  state,
  tone = state ? STATES[state][0] : 'busy',
  customer,
  name,
  above,
  lead,
  children,
}: HeadingProps) => {
  const heading = useRef<HTMLHeadingElement>(null);
  const sentence = state ? `${STATES[state][1]}: ${title}` : title;
  const customerName = customer?.customerName;
  const place = [customer?.customerName && <CustomerLink of={customer} />, above, name && <strong>{name}</strong>]
    .filter(Boolean)
    .flatMap((part, at) => (at > 0 ? [' / ', part] : [part]));
  useEffect(() => {
    document.title = [customerName, name, sentence, 'Umpire'].filter(Boolean).join(' · ');
    const icon = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 16 16">${ICONS[tone]}</svg>`;
    document.querySelector('link[rel=icon]')?.setAttribute('href', `data:image/svg+xml,${encodeURIComponent(icon)}`);
  }, [sentence, customerName, name, tone]);
  // A screen reader learns of a new page only through the focus.
  useEffect(() => {
    if (!document.activeElement?.matches('input, textarea, dialog *')) heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <header class="heading">
      <div>
        {!customerName && place.length > 0 && <p class="soft">{place}</p>}
        <h1 ref={heading} tabIndex={-1} aria-live={tone === 'lost' ? 'assertive' : 'polite'}>
          {customerName && <span class="whose">{place} </span>}
          {state && <State is={state} />}
          {state && ': '}
          {title}
        </h1>
        {lead && <p class="soft">{lead}</p>}
      </div>
      <div class="acts">{children}</div>
    </header>
  );
};
