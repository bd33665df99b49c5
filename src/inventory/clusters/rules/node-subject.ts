interface NamedNode {
  readonly address: string;
  readonly name?: string | null;
}

/** The subject of findings about a node: its address, or its name if another node of the cluster has that address too. */
export const subjectOf = ({ address, name }: NamedNode, nodes: readonly NamedNode[]): string =>
  nodes.filter((other) => other.address === address).length > 1 ? (name ?? address) : address;

/** By the id of the node. */
export const subjectsOf = (nodes: readonly (NamedNode & { readonly id: string })[]): Map<string, string> =>
  new Map(nodes.map((node) => [node.id, subjectOf(node, nodes)]));

/** What a report calls a node. The address behind a jump host or a tunnel means nothing to its reader. */
export const labelOf = (node: NamedNode & { readonly via: string | null }, nodes: readonly NamedNode[]): string =>
  node.via === null ? subjectOf(node, nodes) : (node.name ?? node.address);
