import { deviceObstacles } from '../../../corosync/conf/check.ts';
import { parse } from '../../../corosync/conf/parse.ts';
import { readConf, type ConfView } from '../../../corosync/conf/read.ts';
import type { CorosyncConf } from '../../../corosync/conf/tree.ts';
import { error, fail, succeed, type Finding, type Result } from '../../../kernel/finding.ts';
import type { SeenNode } from './situation.ts';

/** A corosync.conf as text and as corosync understands it. */
export interface ReadConfig {
  readonly conf: CorosyncConf;
  readonly view: ConfView;
}

/**
 * Parses a node's corosync.conf.
 * @returns null if the node did not report one; findings if corosync could not read it either
 */
export const configOf = ({ facts }: Pick<SeenNode, 'facts'>): Result<ReadConfig> | null => {
  if (facts.config === null) return null;
  if (facts.config === '') return fail(error('config_unreadable', 'corosync.conf', { reason: 'empty' }));
  // atob returns one character for each byte, which is what `parse` expects.
  const conf = parse(atob(facts.config));
  if (!conf.ok) return conf;
  const view = readConf(conf.value, facts.runningNodes);
  return view.ok ? succeed({ conf: conf.value, view: view.value }) : view;
};

const WITHOUT_VOTES = ['quorum_section_missing', 'provider_not_votequorum'];

/** The reason in a node's file why its corosync counts no votes, if there is one. */
export const whyNoVotes = (node: SeenNode): Finding | undefined => {
  const config = configOf(node);
  return config?.ok ? deviceObstacles(config.value.conf).find(({ code }) => WITHOUT_VOTES.includes(code)) : undefined;
};
