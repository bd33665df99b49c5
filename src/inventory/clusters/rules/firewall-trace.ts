/** What Umpire's firewall on the arbiter does with the packets of a node that cannot connect. */
export type FirewallTrace =
  /** `passed`: the firewall is not the cause. `unknown`: the port could not be observed. */
  | { readonly result: 'passed' | 'unknown' }
  /** `dropped`: test connections of the node came from these addresses. */
  | { readonly result: 'dropped'; readonly addresses: readonly string[] }
  /** `suspected`: these addresses are dropped and behave like the node. Empty if they must not be named. */
  | { readonly result: 'suspected'; readonly addresses: readonly string[] };
