import { hasError, type Finding, type Result } from '../../../kernel/finding.ts';
import type { QuorumForecast, PlanResult } from '../jobs/plan.ts';
import type { ReadConfig } from './config-gates.ts';
import { configOf } from './node-config.ts';
import { seenNodes, type ClusterSituation } from './situation.ts';

interface ConfigChangeRules<Decision> {
  /** What was found without reading corosync.conf. */
  readonly obstacles: readonly Finding[];
  readonly check: (config: ReadConfig) => readonly Finding[];
  readonly forecast: (config: ReadConfig) => QuorumForecast | null;
  readonly edit: (config: ReadConfig) => Result<Decision>;
}

/** Consequences of a file that corosync cannot read. Their advice is of no use until it is corrected. */
const AFTER_A_BROKEN_FILE = [
  'corosync_down',
  'quorumtool_down',
  'config_unreadable',
  'configs_differ',
  'versions_differ',
];

const onlyOn = (address: string, cause: Finding): Finding => ({
  ...cause,
  message: `${cause.message} This is the file on ${address}.`,
});

/** Each node has the same file, so each reports the same about it. */
const distinct = (findings: readonly Finding[]): Finding[] => [
  ...new Map(findings.map((finding) => [JSON.stringify(finding), finding])).values(),
];

/** Decides a change of corosync.conf: what to write, or why it is refused. */
export const decideConfig = <Decision>(
  { nodes }: ClusterSituation,
  { obstacles, check, forecast, edit }: ConfigChangeRules<Decision>,
): PlanResult<Decision> => {
  const files = seenNodes(nodes).map((node) => ({ address: node.address, config: configOf(node) }));
  const broken = files.filter(({ config }) => config?.ok === false);
  if (broken.length > 0) {
    const causes = broken.flatMap(({ address, config }) =>
      (config?.findings ?? []).map((cause) => (broken.length < files.length ? onlyOn(address, cause) : cause)),
    );
    const others = obstacles.filter(({ code }) => !AFTER_A_BROKEN_FILE.includes(code));
    return { decision: null, findings: [...distinct(causes), ...others], quorum: null };
  }
  const config = files[0]?.config;
  if (!config?.ok) return { decision: null, findings: obstacles, quorum: null };
  const findings = distinct([...obstacles, ...check(config.value)]);
  const quorum = forecast(config.value);
  if (hasError(findings)) return { decision: null, findings, quorum };
  const edited = edit(config.value);
  return { decision: edited.ok ? edited.value : null, findings: [...findings, ...edited.findings], quorum };
};
