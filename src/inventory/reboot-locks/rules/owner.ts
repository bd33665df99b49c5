import type { Caller } from '../../../kernel/caller.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import type { RebootLock } from '../reboot-lock.entity.ts';

export const isOwner = (lock: RebootLock, { tokenId }: Pick<Caller, 'tokenId'>, owner: string | null): boolean =>
  lock.askedBy.actor.tokenId === tokenId && lock.owner === owner;

export const lockHeld = ({ id, nodeName, owner }: RebootLock): Finding =>
  error('lock_held', nodeName, { lockId: id, node: nodeName, owner });
