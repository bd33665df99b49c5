import { UMPIRE_ALONE } from '../../../../../src/corosync/node-support.ts';
import { STATE } from '../sandbox/sandbox.ts';
import {
  active,
  all,
  command,
  corosync,
  DECLINES,
  DEVICE,
  enabled,
  ends,
  fails,
  file,
  link,
  nothing,
  on,
  prints,
  stopped,
  type Args,
  type Run,
  type Step,
  type Table,
} from './table.ts';

const MARKER = '/run/umpire-alone';
const SETTINGS = '/run/umpire-alone.settings';
/** As the sandbox's systemctl prints it. */
const COROSYNC_RUN = '0123456789abcdef0123456789abcdef';
const SET_NET = 'corosync-cmapctl -s quorum.device.net';
const RESERVED = [`${SET_NET}.tie_breaker str 4294967295`, `${SET_NET}.algorithm str lms`];
const RESTORED = [`${SET_NET}.algorithm str ffsplit`, 'corosync-cmapctl -d quorum.device.net.tie_breaker'];
const SET_VOTES = 'corosync-cmapctl -s quorum.device.votes u32';
const STOP = `systemctl stop ${DEVICE}`;
const REJOINED = [MARKER, `${SET_VOTES} 1`, `systemctl start * ${DEVICE}`];
const NO_COROSYNC = ends(70, 'corosync does not answer');
const VOTES_REJECTED = ends(70, 'did not accept the votes');
const GAIN_QUORUM = `sed -i '/^Quorate/s/No/Yes/' ${STATE}/quorum`;

const keys = (votes: number): string[] => ['quorum.device.model (str) = net', `quorum.device.votes (u32) = ${votes}`];
const deviceShows = (state: string, polls: string): Step =>
  prints('corosync-qdevice-tool', '*', `Poll timer running:\t${polls}\nState:\t\t\t${state}`);
const lastNode = corosync({ away: 1, arbiter: 'down', keys: keys(1) });
const runsAlone = all(
  corosync({ away: 1, keys: keys(0) }),
  enabled(DEVICE),
  file(MARKER, `${COROSYNC_RUN} earlier joins\n`),
);
const withoutQuorum = corosync({ away: 1, arbiter: 'down', keys: keys(0) });
const reserves = all(
  corosync({ away: 1, keys: [...keys(0), 'quorum.device.net.tie_breaker (str) = 4294967295'] }),
  enabled(DEVICE),
  file(MARKER, `${COROSYNC_RUN} \n`),
  file(SETTINGS, 'ffsplit \n'),
);
const rejectsVotes = fails('corosync-cmapctl', '-s * 1');
const rejectsExpected = fails('corosync-quorumtool', '-e *');
const alone = (args: Args, answer = 'yes'): Run => command(UMPIRE_ALONE, args, `${answer}\n`);

export const ALONE_TABLES: readonly Table[] = [
  {
    title: 'umpire-alone',
    given: all(
      lastNode,
      enabled(DEVICE),
      active(DEVICE),
      deviceShows('Connect failed', 'No'),
      on('corosync-quorumtool', '-e 1', GAIN_QUORUM),
    ),
    run: alone([]),
    does: [MARKER, STOP, ...RESERVED, `${SET_VOTES} 0`, 'corosync-quorumtool -e 1'],
    cases: [
      ['the command is unknown', ends(64, 'umpire-alone end'), nothing, { run: alone(['begin']) }],
      ['the user is not root', ends(70, 'as root'), prints('id', '-u', '1000')],
      ['corosync is stopped', NO_COROSYNC, stopped('corosync.service')],
      [
        'the node has quorum, and asks no question',
        ends(70, 'has quorum'),
        corosync({ away: 1 }),
        { run: alone([], 'no') },
      ],
      [
        'corosync is stopped on a node that waits for another',
        NO_COROSYNC,
        all(file('/run/umpire-alone.waiting', 'a membership\n'), stopped('corosync.service')),
      ],
      [
        'another node runs alone',
        ends(70, 'to another node'),
        prints('journalctl', '*', 'Configured tie-breaker differs in cluster.'),
      ],
      ['the node already runs alone', ends(70, 'already runs alone'), runsAlone],
      ['the node sees another', ends(70, 'sees another node'), corosync({ nodes: 4, away: 2, arbiter: 'down' })],
      ['the arbiter votes for another node', ends(70, 'to another node'), deviceShows('Connected', 'Yes')],
      ['the person does not answer yes', ends(70, 'Nothing was changed'), nothing, { run: alone([], 'y') }],
      ['the node gets quorum during the question', ends(70, 'has quorum'), on('flock', '*', GAIN_QUORUM)],
      ['corosync stops during the question', NO_COROSYNC, on('flock', '*', `: >${STATE}/units/corosync.service`)],
      ['the marker cannot be written', ends(70, 'cannot be written'), link(MARKER, '/run/missing/file')],
      [
        'corosync rejects one expected vote',
        ends(70, 'did not get quorum'),
        rejectsExpected,
        { after: [STOP, ...RESERVED, `${SET_VOTES} 0`, ...RESTORED, ...REJOINED.slice(1)] },
      ],
      [
        'corosync then also rejects the old votes',
        VOTES_REJECTED,
        all(rejectsExpected, rejectsVotes),
        { after: [MARKER, SETTINGS, STOP, ...RESERVED, `${SET_VOTES} 0`] },
      ],
    ],
  },
  {
    title: 'umpire-alone end',
    given: runsAlone,
    run: alone(['end']),
    does: REJOINED,
    cases: [
      [
        'corosync is stopped, and takes no lock',
        NO_COROSYNC,
        all(stopped('corosync.service'), on('flock', '*', ': >/tmp/locked')),
      ],
      [
        'the person does not accept the loss of quorum',
        ends(70, 'Nothing was changed'),
        nothing,
        { run: alone(['end'], 'no') },
      ],
      ['corosync stops during the question', NO_COROSYNC, on('flock', '*', `: >${STATE}/units/corosync.service`)],
      ['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes],
      ['quorum does not come back', ends(70, 'has no quorum'), withoutQuorum, { after: REJOINED }],
    ],
  },
  {
    title: 'umpire-alone check, when the other node is back',
    given: all(runsAlone, corosync({ keys: keys(0) })),
    run: alone(['check']),
    does: REJOINED,
    cases: [
      ['the node is still alone', DECLINES, runsAlone],
      ['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes],
    ],
  },
  {
    title: 'umpire-alone check, when another node has come and gone',
    given: all(runsAlone, withoutQuorum),
    run: alone(['check']),
    does: REJOINED,
    cases: [['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes]],
  },
  {
    title: 'umpire-alone check, after a restart of corosync',
    given: all(runsAlone, file(MARKER, 'another run\n')),
    run: alone(['check']),
    does: REJOINED,
    cases: [['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes]],
  },
  {
    title: 'umpire-alone check, when another node has a reservation too',
    given: all(reserves, deviceShows('Connected', 'Yes')),
    run: alone(['check']),
    does: [...REJOINED, ...RESTORED],
    cases: [['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes, { after: [STOP] }]],
  },
  {
    title: 'umpire-alone check, when another node was at the arbiter first',
    given: all(reserves, prints('journalctl', '*', 'Configured tie-breaker differs in cluster.')),
    run: alone(['check']),
    does: [...RESTORED, ...REJOINED.slice(1)],
    cases: [
      ['corosync rejects the votes of the device', VOTES_REJECTED, rejectsVotes, { after: [STOP] }],
      [
        'the other node keeps the vote, and corosync has not taken the votes of the device',
        VOTES_REJECTED,
        on(
          'corosync-cmapctl',
          '-s * 1',
          `sed -i '/^Quorate/s/Yes/No/' ${STATE}/quorum; mkdir ${STATE}/first-call 2>/dev/null; exit`,
        ),
        { after: [SETTINGS, STOP, ...RESTORED, '*heuristics*', `systemctl start * ${DEVICE}`] },
      ],
    ],
  },
];
