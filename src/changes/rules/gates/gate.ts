import type { Finding } from '../../../kernel/finding.ts';

/** A condition for a change, and the reason for it. */
export interface Gate<Checked extends readonly unknown[], Result = readonly Finding[]> {
  readonly because: string;
  readonly check: (...checked: Checked) => Result;
}

export const NO_FINDINGS: readonly Finding[] = [];

export const withoutNulls = (findings: readonly (Finding | null)[]): Finding[] =>
  findings.filter((finding) => finding !== null);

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
