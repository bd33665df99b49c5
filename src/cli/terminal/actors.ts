import type { Actor } from '../../../client/umpire.ts';
import { tokenLabel } from '../../kernel/bearer.ts';

/** For programs. */
export const storedActorName = (actor: Actor): string => {
  if (actor.kind === 'token') return actor.userName ?? actor.subject ?? actor.tokenName ?? 'another token';
  return actor.kind === 'job' ? 'a job' : 'the service';
};

export const actorName = (actor: Actor): string => {
  if (actor.kind === 'token') return storedActorName({ ...actor, tokenName: tokenLabel(actor.tokenName) });
  return actor.kind === 'job' ? 'a job' : 'Umpire';
};
