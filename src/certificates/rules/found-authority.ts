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

export const caKeyMissing = (subject: string): Finding => error('ca_key_missing', subject);
