import { SUPPORT_FILES } from '../../../../src/corosync/node-support.ts';
import { AGENT, SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { call, ONBOARDED, onNode, type NodeCase } from '../case.ts';
import { hasPackage } from './packages.ts';

export const INSTALL_SUPPORT = call(SCRIPTS.installSupport, [], SUPPORT_FILES);

const agent = { url: 'https://umpire.example/v1/reports', token: 'not-a-token' };
const INSTALL_AGENT = call(SCRIPTS.installAgent, [agent.url], {
  PAYLOAD_AGENT: AGENT.text,
  PAYLOAD_TOKEN: agent.token,
});
const given = [hasPackage('curl')];

export const SERVICES: readonly NodeCase[] = [
  ...onNode(INSTALL_SUPPORT, {
    'installs the files, and leaves the device alone': { given: ONBOARDED, changes: { hasSupport: true } },
    'refuses on a full disk': { injected: (host) => host.fails('sync'), refuses: 'support_not_installed' },
  }),
  ...onNode(call(SCRIPTS.removeSupport), {
    'removes the files, and leaves the device alone': {
      given: ONBOARDED,
      earlier: [INSTALL_SUPPORT],
      changes: { hasSupport: false },
    },
  }),
  ...onNode(INSTALL_AGENT, {
    'stores the URL and the token': { given, changes: { agent } },
    'needs curl': { refuses: 'curl_missing' },
    'refuses on a full disk': { given, injected: (host) => host.fails('sync'), refuses: 'agent_not_written' },
  }),
  ...onNode(call(SCRIPTS.startAgent, [20]), {
    'ends once a report is accepted': { given, earlier: [INSTALL_AGENT] },
    'refuses without an agent': { refuses: 'agent_not_started' },
    'refuses if no report is accepted': {
      given,
      earlier: [INSTALL_AGENT],
      injected: (host) => host.on('systemctl', 'start *', 'exit 0'),
      refuses: 'agent_not_heard',
    },
  }),
  ...onNode(call(SCRIPTS.removeTunnel), {
    'removes it': { injected: (host) => host.write('/etc/umpire-tunnel/id') },
  }),
  ...onNode(call(SCRIPTS.removeAgent), { 'removes it': { given, earlier: [INSTALL_AGENT], changes: { agent: null } } }),
];
