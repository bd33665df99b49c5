import type { Finding } from '../../../kernel/finding.ts';

export interface GatedNode {
  readonly id: string;
  readonly address: string;
}

/** Adds the node's id to its findings if its address does not tell it from the others. The answer then calls it by its name. */
export const ofNode = (node: GatedNode, nodes: readonly GatedNode[], findings: readonly Finding[]): Finding[] => {
  const isShared = nodes.some(({ id, address }) => address === node.address && id !== node.id);
  return findings.map((finding) =>
    isShared && finding.subject === node.address
      ? { ...finding, params: { ...finding.params, hostId: node.id } }
      : finding,
  );
};
