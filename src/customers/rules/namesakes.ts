import { folded } from '../../kernel/folded.ts';

/** The command also finds a customer by a reference such as psa:4711, or by its id. */
const REFERENCE_OR_ID = /^[a-z0-9][a-z0-9-]*:\S|^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
/** These alphabets have letters that look like Latin ones. */
const MIXED_ALPHABETS = /\p{sc=Latin}[\p{sc=Cyrillic}\p{sc=Greek}]|[\p{sc=Cyrillic}\p{sc=Greek}]\p{sc=Latin}/u;

const lettersOf = (name: string): string => folded(name).replace(/[^\p{L}\p{N}]/gu, '');

/** Whether a person or a program could take this name for that of another customer. */
export const isMistakable = (name: string, otherNames: readonly string[]): boolean => {
  const letters = lettersOf(name);
  return (
    REFERENCE_OR_ID.test(folded(name)) ||
    MIXED_ALPHABETS.test(folded(name).replace(/\p{Cf}/gu, '')) ||
    otherNames.some((other) => lettersOf(other) === letters)
  );
};

interface Referenced {
  readonly externalRefs: readonly { readonly system: string; readonly id: string }[];
}

/** Whether two customers of one name are one. They are two only if each has a reference, and they share none. */
export const areOne = ({ externalRefs: these }: Referenced, { externalRefs: those }: Referenced): boolean =>
  these.length === 0 ||
  those.length === 0 ||
  these.some(({ system, id }) => those.some((other) => other.system === system && other.id === id));
