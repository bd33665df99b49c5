type Reasons = Readonly<Record<string, { readonly why: string; readonly fix: string }>>;

/** The reasons why a guest is not protected, as the reports word them. */
export const guestWords = (reasons: Reasons): Record<string, string> =>
  Object.fromEntries(
    Object.entries(reasons).flatMap(([code, { why, fix }]) => [
      [`guest:${code}`, why],
      [`guest-fix:${code}`, fix],
    ]),
  );
