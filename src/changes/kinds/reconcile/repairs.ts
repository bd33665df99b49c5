import { findOutdatedNodes, rejoinNode } from '../../engine/config/rejoin-nodes.ts';
import { hostStep, StepFailure, type HostStepWork } from '../../engine/step.ts';
import { clusterOf, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { cannotRejoin } from '../../rules/jobs/rejoin.ts';
import { info, error, hasError, warning } from '../../../kernel/finding.ts';
import type { Inspection } from './inspect-cluster.ts';
import type { ReachedNode } from './node-records.ts';
import { changedByHand, configChange, type ConfigChange } from '../../engine/config/config-change.ts';
import { configStateOf } from '../../engine/config/running-config.ts';
import { CONFIG_GATES } from '../../rules/gates/config-gates.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import { configOf } from '../../rules/gates/node-config.ts';
import { swap } from '../../steps/config/corosync-config.ts';
import { restorationOf, type FileAndRunning } from '../../../corosync/conf/reverted.ts';
import { runningDeviceOf, runningSettingsOf } from '../../../corosync/facts/running-nodes.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure, HostRefusal } from '../../../inventory/hosts/host-session.ts';

interface Input {
  /** All nodes of the cluster. */
  readonly hostIds: readonly string[];
}

/**
 * A plan that only brings back the nodes that missed a change of corosync.conf. Nothing else can be decided while they are away.
 * @returns null if no recorded node is one of them
 */
export const planRejoin = async ({ target, openHost }: PlanRequest<unknown>): Promise<Plan | null> => {
  const { nodes, state } = clusterOf(target);
  const hostIds = nodes.map(({ id }) => id);
  const addressOf = (hostId: string): string => nodes.find(({ id }) => id === hostId)?.address ?? hostId;
  const outdated = await findOutdatedNodes(hostIds, (hostId) => openHost(hostId, addressOf(hostId)));
  if (outdated.length === 0) return null;
  const obstacles = outdated.flatMap(({ hostId, exit, repair }) => {
    const reason = state === 'onboarded' ? repair : 'the cluster is not onboarded';
    return typeof reason === 'string' ? cannotRejoin(addressOf(hostId), exit, reason) : [];
  });
  if (obstacles.length > 0) return refusal(obstacles);
  return {
    steps: inStages(...outdated.map(({ hostId }) => [rejoinNodeStep(addressOf(hostId), hostId, { hostIds })])),
    findings: outdated.map(({ hostId, exit }) => info('node_rejoins', addressOf(hostId), { ...exit })),
    quorum: null,
  };
};

/** Gives a node the members' corosync.conf, and starts its corosync. */
const rejoinNodeStep = hostStep({
  name: 'rejoin-node',
  title: 'Give the node the current corosync.conf, and start corosync',

  async do({ host, hostId, hostOf, subject, input }: HostStepWork<Input>): Promise<void> {
    const node = (await findOutdatedNodes(input.hostIds, hostOf)).find((outdated) => outdated.hostId === hostId);
    // A node that cannot be reached must not count as repaired.
    if (!node) return host().open();
    if (typeof node.repair === 'string') throw new StepFailure(cannotRejoin(subject, node.exit, node.repair));
    await rejoinNode(host(), node.repair);
  },

  /** Nobody wants the node out of the cluster again. */
  undo: null,
});

/** What this job puts right. */
const REPAIRED: readonly string[] = ['configs_differ', 'pve_not_in_step'];

const mayBeReverted = (member: ReachedNode): boolean => {
  const config = configOf(member);
  if (!config?.ok) return false;
  const { configVersion, quorum } = config.value.view;
  const { runningVersion, device } = member.facts;
  return configVersion !== Number(runningVersion) || (!quorum.device && device.kind === 'known');
};

const fileAndRunning = async ({ facts, session }: ReachedNode): Promise<FileAndRunning> => {
  const cmap = await session.read(SCRIPTS.lookConformanceNode).then(
    (sections) => answer(sections, 'cmap'),
    (thrown: unknown) => hostFailure(thrown) && null,
  );
  return {
    ...facts,
    master: facts.pve?.config,
    runningDevice: runningDeviceOf(cmap),
    runningSettings: runningSettingsOf(cmap),
  };
};

/**
 * A plan that only writes the running device back into files that a tool has reverted. It reloads and restarts nothing, so the vote stays.
 * @returns null if no file is such a one
 */
export const planRestore = async ({ situation, members }: Inspection): Promise<Plan | null> => {
  if (!members.some(mayBeReverted)) return null;
  const restoration = restorationOf(await Promise.all(members.map(fileAndRunning)));
  if (!restoration) return null;
  if ('differences' in restoration)
    return refusal([error('config_not_running', situation.cluster.name, { reason: 'replaced', ...restoration })]);
  const { text } = restoration;
  const reverted = members.filter(({ facts }) => facts.config !== text);
  const config = reverted[0] && configOf({ facts: { ...reverted[0].facts, config: text } });
  if (!config?.ok) return null;
  const findings = [
    ...gateFindings(situation, undefined, false).filter(({ code }) => !REPAIRED.includes(code)),
    ...CONFIG_GATES.flatMap((gate) => gate.check(config.value, situation)),
  ];
  if (hasError(findings)) return refusal(findings);
  const version = String(config.value.view.configVersion);
  const steps = reverted.map(({ id, address, facts }) => {
    const before = { text: atob(facts.config ?? ''), version };
    const texts = { before, after: { text: atob(text), version }, restored: before, votesAfter: 0, votesRestored: 0 };
    // On Proxmox VE too, it is the local file that is wrong.
    return restoreFile(address, id, configChange('corosync', texts, [{ id, address, facts }], null));
  });
  const nodes = reverted.map(({ address }) => address);
  return {
    steps: inStages(steps),
    findings: [warning('config_reverted', situation.cluster.name, { nodes }), ...findings],
    quorum: null,
  };
};

/** Replaces the file only if it is unchanged, so edits by others win (invariant 12). */
const restoreFile = hostStep({
  name: 'restore-file',
  title: 'Write the running device back into corosync.conf',
  undoTitle: 'Restore the previous text',

  async do({ host, hostId, subject, input }: HostStepWork<ConfigChange>): Promise<void> {
    await swap(host(), input, input.before.sha256, input.after, '0');
    // If corosync has read a later version since the plan, a node that starts with this file could not join.
    const { running } = await configStateOf(host());
    if (running !== input.after.version) throw new HostRefusal(changedByHand({ hostId, subject }));
  },

  async undo({ host, input }: HostStepWork<ConfigChange>): Promise<void> {
    const { file } = await configStateOf(host());
    if (file === input.after.sha256) await swap(host(), input, file, input.before, '0');
  },
});
