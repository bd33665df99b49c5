import type { Place } from '../../inventory/hosts/rules/place.ts';

/** As in a discovery, the jump host of the first node also serves the others. */
export const placesOf = (nodes: readonly Place[] = []): Required<Place>[] =>
  nodes.map(({ address, sshPort, via = nodes[0]?.via ?? null }) => ({ address, sshPort, via }));
