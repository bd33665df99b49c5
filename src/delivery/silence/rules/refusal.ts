import { MINUTE_MS } from '../../../kernel/time.ts';

/** A receiver refuses messages once one has been due for this long, and it has accepted none meanwhile. */
export const LONGEST_WAIT_MS = 5 * MINUTE_MS;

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
