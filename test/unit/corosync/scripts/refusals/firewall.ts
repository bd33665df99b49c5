import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { INSTANCE, lists, rules, rulesStay, serving } from './arbiter.ts';
import {
  all,
  change,
  DECLINES,
  directory,
  fails,
  missing,
  prints,
  uninstalled,
  UNITS,
  WANTS,
  type Step,
  type Table,
} from './table.ts';

const RULES = '/etc/umpire-firewall/5410.nft';
const TEMPLATE = `${UNITS}/umpire-firewall@.service`;
const AT_BOOT = `${WANTS}/umpire-firewall@5410.service`;
const TIMER = '*umpire-rules*';
const LOAD = 'systemctl reload-or-restart umpire-*@5410.service';
const NODES = '10.77.1.0/24';

const client = (address: string): Step => lists(`    Node ID 1:\n        Client address:\t\t::ffff:${address}:42094`);
const rejected = fails('nft');

export const FIREWALL_TABLES: readonly Table[] = [
  {
    title: 'put-firewall.sh',
    given: all(serving(INSTANCE), client('10.77.1.1')),
    run: change(SCRIPTS.putFirewall, [5410, 5410], { PAYLOAD_ADMITTED: NODES }),
    does: [RULES, LOAD],
    cases: [
      ['a client would be shut out', 'firewall_shuts_out: 10.77.9.9 ', client('10.77.9.9')],
      ['qnetd has clients, but lists none', 'qnetd_silent', lists('')],
      ['nft is missing', 'nft_missing', uninstalled('nft')],
      ['the rules cannot be written', 'firewall_not_put: umpire-new', directory(`${RULES}.umpire-new`)],
      ['nft rejects the rules', 'firewall_not_put: nft rejects', rejected],
      ['the rules cannot be replaced', 'firewall_not_put', fails('mv', '*.nft'), { after: [`${RULES}.umpire-new`] }],
      [
        'nothing would restore the rules',
        'firewall_not_put: timer',
        fails('systemctl', 'start *.timer'),
        { after: [RULES, TIMER] },
      ],
      [
        'the unit cannot be written',
        'firewall_not_put',
        directory(`${TEMPLATE}.umpire-new`),
        { after: [RULES, TIMER] },
      ],
      [
        'the rules would not be loaded at the next boot',
        'firewall_not_put',
        fails('ln'),
        { after: [RULES, TIMER, TEMPLATE] },
      ],
      [
        'the rules cannot be loaded',
        'firewall_not_put',
        fails('systemctl', 'reload-or-restart *'),
        { after: [RULES, TIMER, TEMPLATE, AT_BOOT] },
      ],
    ],
  },
  {
    title: 'admit-nodes.sh',
    given: rules('firewall'),
    run: change(SCRIPTS.admitNodes, [5410], { PAYLOAD_ADMITTED: NODES }),
    does: [RULES, LOAD],
    cases: [
      ['the port has no firewall', DECLINES, missing(RULES)],
      ['nft rejects the rules', 'firewall_not_put', rejected],
    ],
  },
  {
    title: 'drop-firewall.sh',
    given: rules('firewall'),
    run: change(SCRIPTS.dropFirewall, [5410]),
    does: [RULES],
    cases: [['the rules cannot be unloaded', 'firewall_not_dropped', rulesStay('firewall')]],
  },
  {
    title: 'set-redirect.sh',
    run: change(SCRIPTS.setRedirect, [5410, '10.0.0.9', 443], { PAYLOAD_SOURCES: NODES }),
    does: [LOAD],
    cases: [
      [
        'a program has the port',
        'redirect_port_taken: nginx',
        prints('ss', '*', 'LISTEN 0 511 0.0.0.0:443 0.0.0.0:* users:(("nginx",pid=7,fd=6))'),
      ],
      ['nft rejects the rules', 'firewall_not_put', rejected],
    ],
  },
  {
    title: 'set-redirect.sh without a port',
    given: rules('redirect'),
    run: change(SCRIPTS.setRedirect, [5410, '10.0.0.9']),
    does: ['/etc/umpire-redirect/5410.nft'],
    cases: [['the rules cannot be unloaded', 'firewall_not_dropped', rulesStay('redirect')]],
  },
];
