import { listing, type Sections } from './sections.ts';

/** The members of a node's running corosync. */
export interface Ring {
  readonly self: number;
  /** Their node ids, including its own. */
  readonly members: readonly number[];
}

/** Reads the output of `ring-members.sh`. @returns null if corosync did not answer */
export const ringOf = (sections: Sections): Ring | null => {
  const text = listing(sections, 'ring');
  const self = /^self (\d{1,10})$/m.exec(text)?.[1];
  if (self === undefined) return null;
  const members = [...text.matchAll(/^(\d{1,10}) \S+ \d{1,5}$/gm)].map(([, id]) => Number(id));
  return { self: Number(self), members: [...new Set([Number(self), ...members])] };
};

/** Reads from `prove-membership.sh` the source ports of the other hosts' datagrams that arrived. */
export const heardPortsOf = (sections: Sections): number[] =>
  (listing(sections, 'heard').match(/^\d{1,5}$/gm) ?? []).map(Number);

/** Reads from `discover-cluster.sh` the SSH host keys, in base64, that a node sees at the ring addresses of a member. */
export const peerKeysOf = (sections: Sections, nodeId: number): string[] =>
  [...listing(sections, 'peerKeys').matchAll(/^(\d{1,10}) \S+ ([A-Za-z0-9+/]+={0,2})$/gm)].flatMap(([, id, key]) =>
    Number(id) === nodeId && key ? [key] : [],
  );
