import type { Actor } from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';

export const actorName = (actor: Actor): string => {
  if (actor.kind === 'token') return actor.userName ?? actor.subject ?? tokenLabel(actor.tokenName) ?? 'another token';
  return actor.kind === 'job' ? 'a job' : 'Umpire';
};
