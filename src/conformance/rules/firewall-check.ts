import {
  explainTranslation,
  type ConnectingNode,
  type PortFirewall,
} from '../../votes/firewall/rules/port-firewall.ts';
import { failed, met, type Verdict } from './check.ts';

/** The firewall of a qnetd's port, if it has one, and the nodes of its onboarded clusters. */
export interface FirewallSeen extends PortFirewall {
  readonly nodes: readonly ConnectingNode[];
}

export const fixedAddressesVerdict = (firewall: FirewallSeen): Verdict => {
  const risk = explainTranslation(firewall, firewall.nodes);
  const { port, admit } = firewall;
  return risk ? failed(risk.message, { port, admit, translated: risk.addresses }) : met({ port, admit });
};
