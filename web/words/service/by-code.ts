type Texts = Readonly<Record<string, string>>;
type Reasons = Readonly<Record<string, { readonly why: string; readonly fix: string }>>;

/** Each kind has a prefix. The name of a check says what is true if it passes, so it must never stand for a finding with its code. */
export const wordsByCode = (remedies: Texts, checks: Texts, guests: Reasons): Texts =>
  Object.fromEntries([
    ...Object.entries(remedies).map(([code, text]) => [`remedy:${code}`, text] as const),
    ...Object.entries(checks).map(([code, name]) => [`check:${code}`, name] as const),
    ...Object.entries(guests).map(([code, { why }]) => [`guest:${code}`, why] as const),
    ...Object.entries(guests).map(([code, { fix }]) => [`guest-fix:${code}`, fix] as const),
  ]);
