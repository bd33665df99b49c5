import type { SshAccess } from '../../../inventory/arbiters/rules/former-host.ts';
import type { FoundNode } from '../../../inventory/clusters/rules/found-cluster.ts';
import { hasError, type Finding } from '../../../kernel/finding.ts';
import type { QuorumFigures } from '../../../votes/rules/arithmetic.ts';

/** A step with everything that it needs to know. */
export interface PlannedStep {
  readonly name: string;
  /** The name of the host or cluster, for people. */
  readonly subject: string;
  /** The inventory id of the host that the step works on; null if it works on none. */
  readonly hostId: string | null;
  /** Steps of one stage have different subjects and run in parallel. A stage begins when the previous one is done. */
  readonly stage: number;
  /** The step cannot be undone: once it has begun, the job can only move forward. */
  readonly lasting?: boolean;
  /** Never contains a secret. */
  readonly input: Readonly<Record<string, unknown>>;
}

/** What a step does and how it is undone, for people. */
export interface StepWords {
  readonly title: string;
  readonly undo: string | null;
}

/** The votes now, after the change, and after the change if the arbiter fails. */
export interface QuorumForecast {
  readonly now: QuorumFigures;
  readonly after: QuorumFigures;
  readonly afterWithoutQdevice: QuorumFigures;
}

/** What a change will do, or null and the reasons why it is refused. */
export interface PlanResult<Decision> {
  readonly decision: Decision | null;
  readonly findings: readonly Finding[];
  readonly quorum: QuorumForecast | null;
}

/** How to reach one machine, whatever the records say later. */
export interface PinnedHost extends SshAccess {
  readonly id: string;
  readonly hostKeyId: string;
}

/** The steps of a job, or the reasons why it is refused. */
export interface Plan {
  readonly steps: readonly PlannedStep[];
  readonly findings: readonly Finding[];
  /** null for jobs that do not change a cluster. */
  readonly quorum: QuorumForecast | null;
  /** The instance that a move leads to. Until the job ends, no other job may change this one or the current one. */
  readonly toInstanceId?: string;
  /** Another arbiter that the job works on: that of this instance, that of a move which was given up, or a standby. */
  readonly toArbiterId?: string;
  /** A standby, or an arbiter's old host. The job stays with this machine, even if a promotion gives its entry to another. */
  readonly otherHost?: PinnedHost;
  /** For a standby: the digest of the contents that its copy of the instance gets. */
  readonly copyOf?: string;
  /** The nodes that the job works on, if they are not the recorded ones. */
  readonly nodes?: readonly FoundNode[];
  /** Set if the job needs a window on restricted nodes: how long that has to last. */
  readonly windowMinutes?: number;
  /** The job that had last changed the target when this was planned; null if none had. */
  readonly lastJobId?: string | null;
  readonly needsApproval?: true;
}

export const isAllowed = (plan: Plan): boolean => !hasError(plan.findings);

export const refusal = (findings: readonly Finding[], quorum: QuorumForecast | null = null): Plan => ({
  steps: [],
  findings,
  quorum,
});

export type UnstagedStep = Omit<PlannedStep, 'stage'>;

/** Steps that run in parallel. */
export type Stage = readonly UnstagedStep[];

/** Puts steps in front of a plan, one after another. */
export const beginningWith = (first: readonly UnstagedStep[], plan: Plan): Plan => ({
  ...plan,
  steps: [
    ...first.map((step, stage) => ({ ...step, stage })),
    ...plan.steps.map((step) => ({ ...step, stage: step.stage + first.length })),
  ],
  findings: plan.findings.filter(({ code }) => code !== 'nothing_to_do'),
});

/** Numbers the stages. Empty ones are left out. */
export const inStages = (...stages: readonly Stage[]): PlannedStep[] =>
  stages.filter((steps) => steps.length > 0).flatMap((steps, stage) => steps.map((step) => ({ ...step, stage })));

/** Adds stages after the last one of a plan. */
export const withLastStages = (plan: Plan, ...stages: readonly Stage[]): Plan => {
  const next = (plan.steps.at(-1)?.stage ?? -1) + 1;
  return {
    ...plan,
    steps: [...plan.steps, ...inStages(...stages).map((step) => ({ ...step, stage: step.stage + next }))],
  };
};
