import { SCRIPTS, AGENT } from '../../../../../src/corosync/scripts.ts';
import { unwritable } from './device.ts';
import { active, all, change, fails, file, missing, uninstalled, UNITS, WANTS, type Table } from './table.ts';

const UNIT = 'umpire-agent.service';
const FILES = ['/usr/local/lib/umpire-agent/agent.sh', '/etc/umpire-agent/curl.conf', `${UNITS}/${UNIT}`];
const AT_BOOT = `${WANTS}/${UNIT}`;
const ANSWER = '/run/umpire-agent/answer';
const STARTED = { after: [AT_BOOT, `systemctl start ${UNIT}`] };

export const AGENT_TABLES: readonly Table[] = [
  {
    title: 'install-agent.sh',
    run: change(SCRIPTS.installAgent, ['https://umpire.example/reports'], {
      PAYLOAD_AGENT: AGENT.text,
      PAYLOAD_TOKEN: 'token',
    }),
    does: FILES,
    cases: [
      ['curl is missing', 'curl_missing', uninstalled('curl')],
      ['the directories cannot be created', 'agent_not_written: be created', fails('mkdir', '*umpire-agent')],
      ...unwritable('agent_not_written', FILES),
    ],
  },
  {
    title: 'start-agent.sh',
    given: file(ANSWER, '204\n'),
    run: change(SCRIPTS.startAgent, [20]),
    does: STARTED.after,
    cases: [
      ['the agent would not start at the next boot', 'agent_not_started', missing(WANTS)],
      ['the agent does not start', 'agent_not_started', fails('systemctl', 'start *'), { after: [AT_BOOT] }],
      ['the service rejects the report', 'agent_not_heard: 401', file(ANSWER, '401\n'), STARTED],
    ],
  },
  {
    title: 'remove-agent.sh',
    given: all(...FILES.map((path) => file(path)), active(UNIT)),
    run: change(SCRIPTS.removeAgent),
    does: [`systemctl stop ${UNIT}`, ...FILES],
    cases: [
      ['the agent does not stop', 'agent_not_stopped', fails('systemctl', 'stop *')],
      ['the files cannot be removed', 'agent_not_removed', fails('rm'), { after: [`systemctl stop ${UNIT}`] }],
    ],
  },
];
