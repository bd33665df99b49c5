import type { EventSource } from './event.ts';

export const BAR_PATH = '/simulation';
export const STYLE_PATH = '/simulation.css';

/** What the visitor can do, each as its text and its path. */
export type Links = readonly (readonly [text: string, path: string])[];

/** A file of its own, because the dashboard's policy forbids inline styles. */
export const STYLE = `
#simulation { display: flex; flex-flow: row wrap; gap: 4px 20px; align-items: center;
  box-sizing: border-box; max-width: none; margin: 0; padding: 8px 16px; background: #ffe9a8; color: #000; font-size: 15px }
#simulation p { flex-basis: 100%; margin: 0 }
#simulation a { color: #000; text-decoration: underline }
#simulation span { display: flex; gap: 8px; min-width: 0 }
#simulation select { width: auto; min-width: 0; max-width: 390px; background: #fff; color: #000 }
#simulation button { flex: none }
@media (min-width: 1200px) {
  #simulation { position: fixed; inset: auto 0 0; z-index: 9; height: 84px }
  html { scroll-padding-bottom: 84px }
  body { padding-bottom: 84px }
  .menu { max-height: calc(100vh - 84px) }
  body .selection { bottom: 100px }
}
`;

const escaped = (text: string): string => text.replace(/[&<>"]/g, (sign) => `&#${sign.charCodeAt(0)};`);

const optionsOf = (source: EventSource): string => {
  const options = source.events().map(({ label }) => `<option>${escaped(label)}</option>`);
  return `<optgroup label="${source.title}">${options.join('')}</optgroup>`;
};

export const barOf = (links: Links, sources: readonly EventSource[]): string => `
<link rel="stylesheet" href="${STYLE_PATH}">
<form id="simulation" method="post" action="${BAR_PATH}" aria-label="Simulation">
  <p><strong>Simulation.</strong> Umpire is real. The customers and their servers are made up, and no other server can join. Try this:</p>
  ${links.map(([text, path]) => `<a href="${path}">${text}</a>`).join('')}
  <span>
    <select name="event" aria-label="What happens">${sources.map(optionsOf).join('')}</select>
    <button>Do it</button>
  </span>
</form>`;

export const refusalPage = (why: string): string =>
  `<!doctype html><html lang="en"><meta charset="utf-8"><title>Simulation</title>
<h1>That is not possible now</h1><p>${escaped(why)}</p><a href="/">Back to the dashboard</a>`;
