import type { Caller } from '../../../kernel/caller.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import type { KnownLock } from './known-lock.ts';

export const isOwner = (lock: KnownLock, { tokenId }: Pick<Caller, 'tokenId'>, owner: string | null): boolean =>
  lock.askedBy.actor.tokenId === tokenId && lock.owner === owner;

export const lockHeld = ({ id, nodeName, owner }: KnownLock): Finding =>
  error('lock_held', nodeName, { lockId: id, node: nodeName, owner });
