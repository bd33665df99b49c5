import type { EN } from './en.ts';

/** The keys of the English catalogue with any text, so that a missing translation does not compile. */
type Catalogue<T> = T extends string
  ? string
  : T extends (...args: never) => string
    ? T
    : { readonly [K in keyof T]: Catalogue<T[K]> };

export type Words = Catalogue<typeof EN>;
