import type { Finding } from '../../../client/umpire.ts';
import { EXIT, Stop } from '../exit.ts';
import { hostLabel, type HostLogin } from './login.ts';
import { proxyOf } from './ssh-config.ts';

const NO_ANSWER = ['ssh_connection_refused', 'ssh_connect_timeout', 'ssh_unreachable'];

/** For a host whose key the service could not read. @throws Stop if there is more to say than that nothing answers */
export const requireSilence = (login: HostLogin, finding: Finding | null | undefined): null => {
  if (finding && (!NO_ANSWER.includes(finding.code) || 'connections' in finding.params))
    throw new Stop(EXIT.no, finding.code, `${hostLabel(login)}: ${finding.message}`);
  const proxy = login.via ? null : proxyOf(login);
  if (proxy === null) return null;
  const message = `Umpire gets no answer from SSH at ${hostLabel(login)}. Your own ssh gets there with "${proxy}", but Umpire does not read your SSH configuration. Name its jump host with --via.`;
  throw new Stop(EXIT.no, 'ssh_unreachable', message);
};
