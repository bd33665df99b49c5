import type { Inspection } from './inspect-cluster.ts';
import type { ReachedNode } from './node-records.ts';
import { configChange, type ConfigChange } from '../../engine/config/config-change.ts';
import { configStateOf } from '../../engine/config/running-config.ts';
import { hostStep, type HostStepWork } from '../../engine/step.ts';
import { CONFIG_GATES } from '../../rules/gates/config-gates.ts';
import { gateFindings } from '../../rules/gates/gates.ts';
import { configOf } from '../../rules/gates/node-config.ts';
import { inStages, refusal, type Plan } from '../../rules/jobs/plan.ts';
import { swap } from '../../steps/config/corosync-config.ts';
import { restoredConfig, type FileAndRunning } from '../../../corosync/conf/reverted.ts';
import { runningDeviceOf } from '../../../corosync/facts/running-nodes.ts';
import { answer } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { hostFailure } from '../../../inventory/hosts/host-session.ts';
import { hasError, warning } from '../../../kernel/finding.ts';

/** What this job puts right. */
const REPAIRED: readonly string[] = ['configs_differ', 'pve_not_in_step'];

const mayBeReverted = (member: ReachedNode): boolean => {
  const config = configOf(member);
  if (!config?.ok) return false;
  const { configVersion, quorum } = config.value.view;
  return (
    configVersion < Number(member.facts.runningVersion) || (!quorum.device && member.facts.device.kind === 'known')
  );
};

const fileAndRunning = async ({ facts, session }: ReachedNode): Promise<FileAndRunning> => {
  const cmap = await session.read(SCRIPTS.lookConformanceNode).then(
    (sections) => answer(sections, 'cmap'),
    (thrown: unknown) => hostFailure(thrown) && null,
  );
  return { ...facts, master: facts.pve?.config, runningDevice: runningDeviceOf(cmap) };
};

/**
 * A plan that only writes the running device back into files that a tool has reverted. It reloads and restarts nothing, so the vote stays.
 * @returns null if no file is such a one
 */
export const planRestore = async ({ situation, members }: Inspection): Promise<Plan | null> => {
  if (!members.some(mayBeReverted)) return null;
  const text = restoredConfig(await Promise.all(members.map(fileAndRunning)));
  const reverted = members.filter(({ facts }) => facts.config !== text);
  const config = reverted[0] && configOf({ facts: { ...reverted[0].facts, config: text } });
  if (text === null || !config?.ok) return null;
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

  async do({ host, input }: HostStepWork<ConfigChange>): Promise<void> {
    await swap(host(), input, input.before.sha256, input.after, '0');
  },

  async undo({ host, input }: HostStepWork<ConfigChange>): Promise<void> {
    const { file } = await configStateOf(host());
    if (file === input.after.sha256) await swap(host(), input, file, input.before, '0');
  },
});
