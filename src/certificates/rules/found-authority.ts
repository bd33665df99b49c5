import { error, type Finding } from '../../kernel/finding.ts';

/** What the name of one of our CAs says: see `caCommonName`. */
export interface CaName {
  /** The last group of its instance's id. */
  readonly shortId: string;
  readonly generation: number;
}

export const readCaName = (subject: string): CaName | null => {
  const [, shortId, generation] = /^CN=Umpire QNet CA ([0-9a-f]{12}) G([1-9]\d{0,3})$/.exec(subject) ?? [];
  return shortId === undefined ? null : { shortId, generation: Number(generation) };
};

/** Its key was lost with a backup or the key file, or deleted when its qnetd was retired. */
export const hasNoKey = (ca: { readonly sealedPrivateKey: string | null; readonly keyUri: string | null }): boolean =>
  ca.sealedPrivateKey === null && ca.keyUri === null;

export const caKeyMissing = (subject: string): Finding => error('ca_key_missing', subject);
