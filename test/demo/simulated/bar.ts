import type { PowerSwitch } from './power.ts';

export const BAR_PATH = '/simulation';
export const STYLE_PATH = '/simulation.css';

/** What the visitor can do, each as its text and its path. */
export type Links = readonly (readonly [text: string, path: string])[];

/** A file of its own, because the dashboard's policy forbids inline styles. */
export const STYLE = `
#simulation { position: fixed; inset: auto 0 0; z-index: 9; display: flex; flex-flow: row wrap; gap: 4px 20px; align-items: center;
  box-sizing: border-box; max-width: none; margin: 0; padding: 8px 16px; background: #ffe9a8; color: #000; font-size: 15px }
#simulation p { flex-basis: 100%; margin: 0 }
#simulation a { color: #000; text-decoration: underline }
#simulation span { display: flex; gap: 8px; min-width: 0 }
#simulation select { width: auto; min-width: 0; background: #fff; color: #000 }
#simulation button { flex: none }
body { padding-bottom: 84px }
.menu { max-height: calc(100vh - 84px) }
@media (max-width: 900px) { #simulation { position: static } body { padding-bottom: 0 } }
`;

/** Every text is the demo's own. */
export const barOf = (links: Links, switches: readonly PowerSwitch[]): string => `
<link rel="stylesheet" href="${STYLE_PATH}">
<form id="simulation" method="post" action="${BAR_PATH}" aria-label="Simulation">
  <p><strong>Simulation.</strong> Umpire is real. The customers and their servers are made up. Try this:</p>
  ${links.map(([text, path]) => `<a href="${path}">${text}</a>`).join('')}
  <span>
    <select name="switch" aria-label="Power">
      ${switches.map(({ id, label }) => `<option value="${id}">${label}</option>`).join('')}
    </select>
    <button>Do it</button>
  </span>
</form>`;
