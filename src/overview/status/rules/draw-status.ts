import { writtenTime } from '../../../reports/rules/formats.ts';
import type { ReportLanguage } from '../../../reports/rules/report-kind.ts';
import { COLORS, shownStateOf, STATUS_WORDS, worstOf, type Status } from './status.ts';

export const REFRESH_SECONDS = 30;

const asText = (text: string): string => text.replace(/[&<>"']/g, (letter) => `&#${letter.charCodeAt(0)};`);

/** The page has no script, so an animation turns it grey if it was not refreshed. */
export const STYLE = `
body { margin: 0 auto; padding: 1.25rem; max-width: 40rem; font: 1rem/1.4 system-ui, sans-serif; color: #1c2429; background: #fff }
main { animation: outdated 1s ${3 * REFRESH_SECONDS}s forwards }
@keyframes outdated { to { filter: grayscale(1); opacity: .5 } }
h1 { margin: .2rem 0 1rem; font-size: 1.35rem }
p { margin: 0; color: #5b666d; overflow-wrap: anywhere }
ul { margin: 0 0 1rem; padding: 0 }
li { display: flex; justify-content: space-between; gap: 1rem; padding: .55rem 0; border-top: 1px solid #d9dee2; overflow-wrap: anywhere }
b { white-space: nowrap }
${Object.entries(COLORS)
  .map(([state, color]) => `.${state} { color: ${color} }`)
  .join('\n')}
`;

const documentOf = (language: ReportLanguage, title: string, content: string): string => `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<style>${STYLE}</style>
${content}
</html>
`;

export const gonePageOf = (language: ReportLanguage): string =>
  documentOf(language, STATUS_WORDS[language].gone, `<p>${STATUS_WORDS[language].gone}</p>`);

export const pageOf = (status: Status, language: ReportLanguage, issuer: string | null): string => {
  const { customer, clusters, at } = status;
  const overall = worstOf(clusters.map(shownStateOf));
  const words = STATUS_WORDS[language];
  const rows = clusters.map((cluster) => {
    const state = shownStateOf(cluster);
    return `<li>${asText(cluster.name)} <b class="${state}">${words.states[state]}</b></li>`;
  });
  const content = `<main>
<p>${asText(customer)}</p>
<h1 class="${overall}">${clusters.length === 0 ? words.none : words.headlines[overall]}</h1>
<ul>${rows.join('\n')}</ul>
<p><small>${words.asOf} ${writtenTime(at, language)} UTC${issuer === null ? '' : ` · ${asText(issuer)}`}</small></p>
</main>`;
  return documentOf(language, `${asText(customer)}: ${words.states[overall]}`, content);
};

/** It is labelled as the quorum, and says nothing about guests. */
export const badgeOf = ({ clusters }: Status, language: ReportLanguage): string => {
  const state = worstOf(clusters.map((cluster) => cluster.state));
  const word = STATUS_WORDS[language].states[state];
  const left = 58;
  const right = 14 + 7 * word.length;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${left + right}" height="20" role="img" aria-label="Quorum: ${word}">
<rect width="${left + right}" height="20" rx="3" fill="${COLORS[state]}"/><path d="M3 0h${left - 3}v20H3a3 3 0 0 1-3-3V3a3 3 0 0 1 3-3" fill="#3b444a"/>
<g fill="#fff" font-family="Verdana,DejaVu Sans,sans-serif" font-size="11" text-anchor="middle">
<text x="${left / 2}" y="14">Quorum</text><text x="${left + right / 2}" y="14">${word}</text>
</g></svg>
`;
};
