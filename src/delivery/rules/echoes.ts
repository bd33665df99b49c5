/* Some receivers quote the request in their answer, which is stored and shown. They escape it as their own format requires. */

/** A text with some escapes decoded. `starts` has the place of each character in the original, and then the original's length. */
interface View {
  readonly text: string;
  readonly starts: readonly number[];
}

/** Each escape stands for one UTF-16 code unit. That is enough, because credentials and stored URLs are ASCII. */
interface Escaping {
  readonly pattern: RegExp;
  readonly decode: (escape: string) => string;
}

const fromDigits = (digits: string, radix: number): string => String.fromCharCode(Number.parseInt(digits, radix));

const ENTITIES: Readonly<Record<string, string>> = { amp: '&', lt: '<', gt: '>', quot: '"', apos: "'" };
const fromEntity = (name: string): string =>
  ENTITIES[name] ?? (name.startsWith('#x') ? fromDigits(name.slice(2), 16) : fromDigits(name.slice(1), 10));

const BACKSLASH: Escaping = {
  pattern: /\\(?:u[\da-f]{4}|["'\\/])/gi,
  decode: (escape) => (escape.length === 2 ? escape.slice(1) : fromDigits(escape.slice(2), 16)),
};
const PERCENT: Escaping = { pattern: /%[\da-f]{2}/gi, decode: (escape) => fromDigits(escape.slice(1), 16) };
const HTML: Escaping = {
  pattern: /&(?:amp|lt|gt|quot|apos|#\d{2,3}|#x[\da-fA-F]{2});/g,
  decode: (escape) => fromEntity(escape.slice(1, -1)),
};

/** Such as a JSON body that is quoted in a JSON string. */
const MAX_LAYERS = 2;

const decoded = ({ text, starts }: View, { pattern, decode }: Escaping): View => {
  const isInsideEscape = new Uint8Array(starts.length);
  const plain = text.replace(pattern, (escape: string, at: number) => {
    isInsideEscape.fill(1, at + 1, at + escape.length);
    return decode(escape);
  });
  return { text: plain, starts: plain === text ? starts : starts.filter((_, at) => !isInsideEscape[at]) };
};

const viewsOf = (view: View, layers: number): View[] => {
  const inner = layers === 0 ? [] : [BACKSLASH, PERCENT, HTML].map((escaping) => decoded(view, escaping));
  return [view, ...inner.filter(({ text }) => text !== view.text).flatMap((one) => viewsOf(one, layers - 1))];
};

/** Decodes the answer instead of building a pattern from the secrets: a customer chooses both, and could make a pattern backtrack. */
const masked = (answer: string, secrets: readonly string[], mask: string): string => {
  const wanted = new Set(secrets.filter((secret) => secret !== ''));
  if (wanted.size === 0) return answer;
  const isSecret = new Uint8Array(answer.length);
  const original = { text: answer, starts: Array.from({ length: answer.length + 1 }, (_, at) => at) };
  for (const { text, starts } of viewsOf(original, MAX_LAYERS)) {
    for (const secret of wanted) {
      for (let at = text.indexOf(secret); at >= 0; at = text.indexOf(secret, at + secret.length))
        isSecret.fill(1, starts[at], starts[at + secret.length]);
    }
  }
  if (!isSecret.includes(1)) return answer;
  const shown = (unit: string, at: number): string => (!isSecret[at] ? unit : isSecret[at - 1] ? '' : mask);
  return answer.split('').map(shown).join('');
};

/** Shorter parts of a secret would also match ordinary words. */
const MIN_PART_LENGTH = 8;
const isLong = (part: string): boolean => part.length >= MIN_PART_LENGTH;

export const withoutCredential = (answer: string, credential: string): string => {
  const bytes = Buffer.from(credential);
  const forms = [credential, credential.replaceAll(' ', '+'), bytes.toString('base64'), bytes.toString('base64url')];
  // The token of "Bearer token", or the password of "user:password".
  const lastPart = credential.slice(credential.search(/[ :]/) + 1);
  return masked(answer, [...forms, ...[lastPart].filter(isLong)], '[credential]');
};

/** Leaves the host, which is in the audit log too. */
export const withoutUrl = (answer: string, url: string): string => {
  const { pathname, search } = new URL(url);
  const parts = `${pathname}${search}`.split(/[/?&=]/);
  const forms = [pathname, search, ...parts].filter(isLong);
  const unescaped = forms.map((form) => form.replace(PERCENT.pattern, PERCENT.decode));
  return masked(answer, [...forms, ...unescaped], '[url]');
};
