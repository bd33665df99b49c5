/** Works on all nodes at once. If one fails, it still waits for the others, so that nothing is running when the failure is handled. */
export const onEach = async <Node>(nodes: readonly Node[], action: (node: Node) => Promise<unknown>): Promise<void> => {
  const actions = nodes.map(action);
  await Promise.allSettled(actions);
  await Promise.all(actions);
};
