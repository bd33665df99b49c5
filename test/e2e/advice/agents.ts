import type { Chapter } from './describe-advice.ts';
import {
  inTurn,
  missing,
  nodeRuns,
  onArbiter,
  onNode,
  readOnly,
  running,
  stopped,
  unstartable,
  unstoppable,
} from './faults.ts';
import { clusterJob, theVote, untilNo, type JobRequest } from './requests.ts';

const reportingTo = (reportTo: string): JobRequest => clusterJob('install-agent', { reportTo });
const install = reportingTo('http://10.77.0.1:8750');
const remove = clusterJob('remove-agent');

const webServer = onArbiter(
  running(`server = socket.create_server(("", 8080)); ready()
while True:
  with server.accept()[0] as client:
    time.sleep(0.5); client.recv(65536); client.send(b"HTTP/1.1 204 No Content\\r\\n\\r\\n")`),
);

const silence = onNode(stopped('umpire-agent'));

export const AGENTS: readonly Chapter[] = [
  {
    name: 'the installation of agents',
    job: install,
    obstacles: [
      {
        name: 'reports would cross the internet in plain text',
        job: reportingTo('http://umpire.example'),
        advice: { report_target_in_the_open: /or http with a private IP address/ },
      },
      {
        name: 'curl disappears',
        at: 'install-agent',
        ...onNode(missing('/usr/bin/curl')),
        advice: { curl_missing: /install it/ },
      },
      { name: '/usr/local is read-only', ...onNode(readOnly('/usr/local')), advice: { agent_not_written: 'mounts' } },
      {
        name: 'an agent cannot start',
        ...onNode(unstartable('umpire-agent')),
        advice: { agent_not_started: '`journalctl -u umpire-agent`' },
      },
      { name: 'the port is wrong', job: reportingTo('http://10.77.0.1:8751'), advice: { agent_not_heard: /\(7\)/ } },
      {
        name: 'the host is wrong',
        job: reportingTo('http://10.77.0.2:8080'),
        ...webServer,
        advice: { agent_heard_elsewhere: /Check where its address for reports leads/ },
      },
    ],
  },
  {
    name: 'an agent is stopped',
    cause: silence.cause,
    advice: { agent_silent: /Run "journalctl -u umpire-agent"/ },
    follow: inTurn(
      nodeRuns('journalctl -u umpire-agent | grep Stopped'),
      silence.follow,
      untilNo('agent_silent', theVote),
    ),
  },
  {
    name: 'the removal of agents',
    job: remove,
    finish: nodeRuns('test ! -e /usr/local/lib/umpire-agent'),
    obstacles: [
      { name: 'they are installed again', job: install, advice: { agent_installed: /Choose "Remove the agent"/ } },
      {
        name: 'an agent cannot be stopped',
        ...onNode(unstoppable('umpire-agent')),
        advice: {
          agent_not_stopped: '`systemctl status umpire-agent`',
          agent_left_behind: /remove the agents again/,
        },
      },
      {
        name: '/usr/local is read-only',
        ...onNode(readOnly('/usr/local')),
        advice: { agent_not_removed: 'read-only' },
      },
    ],
  },
];
