import { withoutCredential } from '../../../src/delivery/rules/echoes.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { below, firstViolation, pick, type Target } from '../target.ts';

const ANSWERS = textSeeds(
  ['{"error":"bad \\"token\\" \\u0041\\/"}\n', '<p>Cannot POST /a%20b &amp; &#39;c&#x27;</p>\n'],
  ['\\', '\\u00', '%', '%2', '&#', '&amp'],
);
const SPECIAL = ['"', '\\', '/', ' ', ':', '%', '%41', '&', '&lt;', '<', '+', "'", '\\u0041'];
/** In every credential and in no answer. No escaping changes it. */
const MARK = 'QxZ7';

const inJson = (text: string): string => JSON.stringify(text).slice(1, -1);
const inBase64 = (text: string): string => Buffer.from(text).toString('base64');
const QUOTINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => inJson(text).replaceAll('/', '\\/').replaceAll('<', '\\u003c'),
  (text) => inJson(inJson(text)),
  (text) => new URLSearchParams({ q: text }).toString().slice(2),
  (text) => encodeURIComponent(inJson(text)),
  (text) => text.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('"', '&#34;'),
  (text) => encodeURIComponent(inBase64(text)),
];

interface Echo {
  readonly credential: string;
  readonly before: string;
  readonly quoted: string;
  /** False if the answer quotes a similar text instead, which must stay as it is. */
  readonly isEcho: boolean;
}

const echo: Target<Echo, string> = {
  name: 'webhook-echo',
  weight: 2,
  draw: (chance) => {
    const middle = Array.from({ length: below(6, chance) }, () => pick(SPECIAL, chance));
    const credential = [MARK, ...middle, MARK].join('');
    const before = mutatedText(pick(ANSWERS.texts, chance), chance, ANSWERS).slice(0, 65_536);
    const isEcho = chance() < 0.7;
    const quoted = pick(QUOTINGS, chance)(isEcho ? credential : credential.replaceAll(MARK, 'Wy3k'));
    return { credential, before, quoted, isEcho };
  },
  read: ({ credential, before, quoted }) => withoutCredential(`${before} ${quoted} end`, credential),
  takes: (masked) => masked.includes('[credential]'),
  judge: ({ before, quoted, isEcho }, masked) =>
    firstViolation([
      'not exactly the credential is masked',
      () => masked === `${before} ${isEcho ? '[credential]' : quoted} end`,
    ]),
};

export const echoTargets: readonly Target[] = [echo];
