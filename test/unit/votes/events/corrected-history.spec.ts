import { expect, it } from 'vitest';
import type { Instant } from '../../../../src/kernel/time.ts';
import { correctedHistory, type HistoryEntry } from '../../../../src/votes/rules/events/corrected-history.ts';
import { anyError } from '../../any-finding.ts';
import { NODES, reconstructed } from './accounts.ts';
import { ModelSite } from './site-model.ts';

/** @param seen such as `118 at-risk degraded node_offline` */
const corrected = (act: (site: ModelSite) => void, ...seen: readonly string[]): string[] => {
  const site = new ModelSite();
  act(site);
  const changes = ['-50 ok present', ...seen].map((line) => {
    const [from, state, presence, ...codes] = line.split(' ');
    const findings = codes.map((code) => anyError(code, 'pve-1', 'It is so.'));
    return { from: (Number(from) * 1000) as Instant, state, presence, findings } as HistoryEntry;
  });
  const by = { ...reconstructed(site.told, [0, 2000]), nodes: NODES, clusterName: 'acme', quorum: 2 };
  return correctedHistory(changes, by)
    .slice(1)
    .map(({ from, state, presence, findings }) =>
      [from / 1000, state, presence, ...findings.map(({ code }) => code)].join(' '),
    );
};
const crash = (site: ModelSite): void => site.crash(100, 300, 0);
const nothing = (): void => undefined;

it('replaces unknown time with a loss of quorum', () => {
  expect(corrected((site) => site.switchRestarts(100, 168), '130 unknown unknown', '200 ok present')).toEqual([
    '100 lost absent quorum_lost client_absent client_absent',
    '168 at-risk absent client_absent client_absent',
    '169 ok present',
  ]);
});

it('gives a crash its true times and the reasons that Umpire saw, without the unknown seconds at its end', () => {
  expect(
    corrected(crash, '118 at-risk degraded one_failure_from_loss', '305 unknown unknown', '325 ok present'),
  ).toEqual(['100 at-risk degraded one_failure_from_loss', '300 ok present']);
});

it('fills a time in which nobody watched and nothing happened with the state before', () => {
  expect(corrected(nothing, '100 unknown unknown', '900 ok present')).toEqual([]);
  const differing = '50 at-risk degraded config_versions_differ';
  expect(corrected(nothing, differing, '100 unknown unknown', '900 ok present')).toEqual([differing, '900 ok present']);
});

it.each([
  'at-risk absent one_failure_from_loss qnetd_down',
  'at-risk absent client_undecided',
  'at-risk absent split_brain_suspected cluster_absent_at_arbiter views_disagree',
  'at-risk absent move_unfinished',
  'at-risk absent uses_former_host',
  'at-risk absent uses_other_qnetd cluster_absent_at_arbiter',
])('drops a few seconds of "%s" in which no node missed the vote', (doubt) => {
  expect(corrected(nothing, `100 ${doubt}`, '106 ok present')).toEqual([]);
  expect(corrected(nothing, `100 ${doubt}`, '104 unknown unknown', `106 ${doubt}`, '108 ok present')).toEqual([]);
  expect(corrected(nothing, `100 ${doubt}`, '160 ok present')).toEqual([`100 ${doubt}`, '160 ok present']);
  expect(corrected(nothing, `100 ${doubt}`)).toEqual([`100 ${doubt}`]);
});

it.each(['at-risk degraded qnetd_down config_versions_differ', 'at-risk absent client_absent nodes_on_two_qnetds'])(
  'keeps a few seconds of "%s", which no journal can refute',
  (fault) => expect(corrected(nothing, `100 ${fault}`, '106 ok present')).toEqual([`100 ${fault}`, '106 ok present']),
);

it('keeps a fault that outlasts the event', () => {
  expect(corrected(crash, '118 at-risk degraded node_offline', '1500 ok present')).toEqual([
    '100 at-risk degraded node_offline',
    '1500 ok present',
  ]);
});

it('keeps two votes, and the present state', () => {
  const seen = ['150 lost absent two_quorate_partitions', '310 unknown unknown'];
  expect(corrected(crash, ...seen)).toEqual(['100 at-risk degraded node_offline', ...seen]);
});

it('adds an event that passed between two checks, and ends in the present state', () => {
  const switchRestarts = (site: ModelSite): void => site.switchRestarts(100, 112);
  const event = [
    '100 lost absent quorum_lost client_absent client_absent',
    '112 at-risk absent client_absent client_absent',
  ];
  expect(corrected(switchRestarts)).toEqual([...event, '113 ok present']);
  expect(corrected(switchRestarts, '90 unknown unknown', '101 ok present')).toEqual([...event, '113 ok present']);
  const differing = 'at-risk degraded config_versions_differ';
  expect(corrected(switchRestarts, `50 ${differing}`)).toEqual([`50 ${differing}`, ...event, `113 ${differing}`]);
});

it('leaves an event that is not over to the checks', () => {
  expect(corrected((site) => site.crash(100, 5000, 0))).toEqual([]);
});
