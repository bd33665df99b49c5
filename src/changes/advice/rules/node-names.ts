export interface NamedNode {
  readonly hostId?: string;
  readonly address: string;
  readonly nodeId: number | null;
  readonly name: string | null;
}

/** What is typed or was printed: text in quotes or backticks, and the lines after the first, which are a script. */
const VERBATIM = /("[^"\n]*"|`[^`\n]*`|\n[^]*)/;

/** An IP address or a domain name that stands alone, or as in `node 1 (10.0.0.1)` and `the node at 10.0.0.1`. */
const ADDRESS = /[\w-]*(?:[.:]+[\w-]+)+/.source;
const MENTION = new RegExp(
  `\\b[Nn]ode (?<nodeId>\\d+) \\((?<ofId>${ADDRESS})\\)|(?<=^|\\s)(?:[Tt]he node at )?(?<alone>${ADDRESS})(?=[.,:;]?(?:\\s|$))`,
  'g',
);

/** After these words, the address itself is meant. */
const ADDRESS_AS_SUCH = /(?:\baddress(?:es)?|\bat|\s--[a-z-]+) $/;

/** null if it has none but its address, or if several nodes share the address, as they do behind one router. */
export const nameAt = (address: string, nodes: readonly NamedNode[]): string | null => {
  const [node, ...others] = nodes.filter((one) => one.address === address);
  return node && others.length === 0 && node.name !== address ? node.name : null;
};

/** Of the nodes that share an address, only the one that a finding with these parameters is about. */
export const nodesMeant = (
  nodes: readonly NamedNode[],
  params: Readonly<Record<string, unknown>>,
): readonly NamedNode[] => {
  const meant = nodes.find(({ hostId }) => hostId !== undefined && hostId === params['hostId']);
  return nodes.filter((node) => node === meant || node.address !== meant?.address);
};

const withNamesInProse = (prose: string, nodes: readonly NamedNode[]): string =>
  prose.replaceAll(MENTION, (mention, nodeId?: string, ofId?: string, alone?: string, at?: number) => {
    const address = ofId ?? alone ?? '';
    if (mention === address && ADDRESS_AS_SUCH.test(prose.slice(0, at))) return mention;
    const name = nameAt(address, nodeId === undefined ? nodes : nodes.filter((one) => one.nodeId === Number(nodeId)));
    return name === null ? mention : `${name} (${address})`;
  });

/** Calls each node `pve-1 (10.0.0.1)`. The address stays, because many messages are about reaching it. */
export const withNodeNames = (message: string, nodes: readonly NamedNode[]): string =>
  message
    .split(VERBATIM)
    .map((part, at) => (at % 2 === 1 ? part : withNamesInProse(part, nodes)))
    .join('');
