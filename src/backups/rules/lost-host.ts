import { isUnrecognised } from '../../diagnosis/rules/access.ts';

/** What a comparison has found out about an arbiter's host. */
export interface LossEvidence {
  /** The code of the finding why it could not be read, if it could not. */
  readonly failure: string | undefined;
  /** Whether it is on record as the server that Umpire runs on. */
  readonly isLocal: boolean;
  /** Whether a node of its clusters is connected to a qnetd; null if no node could be read. */
  readonly hasClients: boolean | null;
}

/** Whether an empty machine has taken its place. A host that was rebuilt since the backup has another key too, but also has clients. */
export const isHostLost = ({ failure, isLocal, hasClients }: LossEvidence): boolean => {
  // Nodes with a tunnel cannot be read before the name of the server leads to the new one.
  if (failure === 'host_key_mismatch' && isLocal) return hasClients !== true;
  return isUnrecognised(failure ?? '') && hasClients === false;
};
