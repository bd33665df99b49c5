/** A receiver that is set up to hear of a lost vote. */
export interface ExpectedReceiver {
  /** null: all customers. */
  readonly customerId: string | null;
  readonly refuses: boolean;
}

/**
 * Whether receivers are set up, but none of them accepts messages. One that works for a single customer does not make up for the
 * provider's own, and one that fails for a single customer does not matter while another works.
 * @param customerIds those that have a vote to lose
 */
export const allRefuse = (receivers: readonly ExpectedReceiver[], customerIds: readonly string[]): boolean => {
  const reached = new Set(receivers.filter(({ refuses }) => !refuses).map(({ customerId }) => customerId));
  if (receivers.length === 0 || reached.has(null)) return false;
  const hasGeneral = receivers.some(({ customerId }) => customerId === null);
  return reached.size === 0 || (hasGeneral && customerIds.some((id) => !reached.has(id)));
};
