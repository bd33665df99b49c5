import { describeTranslation } from '../../kernel/findings/closed-ports.ts';
import { findTranslation, type ConnectingNode, type PortFirewall } from '../../votes/rules/firewall/port-firewall.ts';
import { failed, met, type CheckVerdict } from './check.ts';

/** The firewall of a qnetd's port, if it has one, and the nodes of its onboarded clusters. */
export interface FirewallSeen extends PortFirewall {
  readonly nodes: readonly ConnectingNode[];
}

export const fixedAddressesVerdict = (firewall: FirewallSeen): CheckVerdict => {
  const translation = findTranslation(firewall, firewall.nodes);
  const { port, admit } = firewall;
  return translation
    ? failed(describeTranslation(translation), { port, admit, translated: translation.addresses })
    : met({ port, admit });
};
