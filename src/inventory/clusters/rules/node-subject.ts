interface NamedNode {
  readonly address: string;
  readonly name?: string | null;
}

/** The subject of findings about a node: its address, or its name if another node of the cluster has that address too. */
export const subjectOf = ({ address, name }: NamedNode, nodes: readonly NamedNode[]): string =>
  nodes.filter((other) => other.address === address).length > 1 ? (name ?? address) : address;
