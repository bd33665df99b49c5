/** Environment variables, each of which may be unset. */
export type Variables<Name extends string> = Readonly<Partial<Record<Name, string>>>;

/** The settings that were read, or one sentence for each problem. */
export type SettingsResult<Settings> =
  | ({ readonly ok: true } & Readonly<Settings>)
  | { readonly ok: false; readonly problems: readonly string[] };
