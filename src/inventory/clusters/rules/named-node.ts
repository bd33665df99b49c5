import { error } from '../../../kernel/finding.ts';
import { invalid } from '../../../kernel/refusal.ts';

/** Ways to name a node: by its name, an address, its node id or its inventory id. */
export type NodeNames = readonly (string | number | null)[];

interface Node {
  readonly id: string;
  readonly address: string;
  readonly name: string | null;
  readonly nodeId: number | null;
}

export const isNamed = (given: NodeNames, own: NodeNames): boolean =>
  own.some(
    (name) => name !== null && given.some((other) => String(other).toLowerCase() === String(name).toLowerCase()),
  );

export const isAmong = (given: NodeNames, { id, address, name, nodeId }: Node): boolean =>
  isNamed(given, [id, address, name, nodeId]);

/**
 * The one node that a request means.
 * @param field where the request has the text
 * @throws a refusal: 400 if the text fits no node, or several, such as an address that they share
 */
export const namedNode = <Own extends Node>(
  { name, nodes }: { readonly name: string; readonly nodes: readonly Own[] },
  text: string,
  field: string,
): Own => {
  const [node, another] = nodes.filter((one) => isAmong([text], one));
  if (node && !another) return node;
  const choices = nodes.map((one) => one.name ?? (another ? one.id : one.address)).join(', ');
  throw invalid(
    error('invalid_field', field, { detail: `"${text}" is not one node of ${name}. Give one of ${choices}.` }),
  );
};
