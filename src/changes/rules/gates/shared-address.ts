import type { Finding } from '../../../kernel/finding.ts';

interface GatedHost {
  readonly id: string;
  readonly address: string;
}

/** Adds the node's id to its findings if its address does not tell it from the others. The answer then calls it by its name. */
export const ofNode = (node: GatedHost, nodes: readonly GatedHost[], findings: readonly Finding[]): Finding[] => {
  const isShared = nodes.some(({ id, address }) => address === node.address && id !== node.id);
  return findings.map((finding) =>
    isShared && finding.subject === node.address
      ? { ...finding, params: { ...finding.params, hostId: node.id } }
      : finding,
  );
};
