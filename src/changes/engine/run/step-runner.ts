import { setTimeout as wait } from 'node:timers/promises';
import { Logger } from '@nestjs/common';
import { leaveHosts } from '../hosts/fence-hosts.ts';
import { PermitMissing } from '../hosts/job-permits.ts';
import type { OpenSessions } from '../hosts/job-sessions.ts';
import { LeaseLost } from '../hosts/leases.ts';
import type { JobStep } from '../records/job.entity.ts';
import type { Journal } from './journal.ts';
import type { StepGates } from './step-gates.ts';
import {
  passedOn,
  StepFailure,
  type Step,
  type PassedOn,
  type StepWork,
  type HostStepWork,
  type StepWithOutput,
} from '../step.ts';
import type { Steps } from '../steps.ts';
import { begunSteps } from '../../rules/jobs/frozen.ts';
import { HostRefusal } from '../../../inventory/hosts/host-session.ts';
import { asksForPermit } from '../../../inventory/permits/rules/missing-permits.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { SshFailure } from '../../../platform/ssh/ssh-failure.ts';

/** Connection problems may be gone at the next attempt. A refusal by the host will not be. */
const TRANSIENT = new Set([
  'ssh_connection_lost',
  'ssh_connect_timeout',
  'ssh_connection_refused',
  'tunnel_absent',
  'tunnel_server_unreachable',
  'ssh_turned_away',
  'ssh_unreachable',
  'jump_host_failed',
  'ssh_command_refused',
]);

/** The pauses between attempts. A step gives up quickly, because it can always be undone. An undo tries for longer. */
const DO_AGAIN_MS: readonly number[] = [1_000];
const UNDO_AGAIN_MS: readonly number[] = [500, 1_000, 2_000, 4_000, 8_000];

export type StepJournal = Pick<Journal, 'job' | 'steps' | 'step' | 'begin' | 'tryAgain' | 'remember' | 'settle'>;
type Hosts = Pick<OpenSessions, 'of' | 'signal' | 'instanceId' | 'qnetd'>;
type Outcome<T> = { readonly value: T } | { readonly finding: Finding };

/** Runs the steps of one stage in parallel. Each is recorded as begun, then takes effect, then its outcome is recorded. */
export class StepRunner {
  private readonly log = new Logger('jobs');

  constructor(
    private readonly journal: StepJournal,
    private readonly steps: Steps,
    private readonly sessions: Hosts,
    private readonly gates: StepGates,
  ) {}

  async doAll(positions: readonly number[]): Promise<void> {
    await this.journal.begin('step-begun', positions);
    await this.together(positions, async (position) => {
      const step = this.journal.step(position);
      await this.steps.watch.at('intended', step, 'do');
      const named = this.steps.named(step.name);
      const tried = await this.attempt(position, DO_AGAIN_MS, isTransient, async () => {
        if (named.touchesQuorum?.('do', step.input, this.journal.step(position).output))
          await this.gates.requireDo(this.sessions.signal, named.lowersQuorum?.(step.input));
        const output = await named.do(this.workOf(step));
        await this.steps.watch.at('effected', step, 'do');
        return output;
      });
      const result = withFailureAsWarning(named, tried);
      requirePermitted(result);
      if ('finding' in result) await this.journal.settle('step-failed', position, { finding: result.finding });
      else
        await this.journal.settle('step-done', position, {
          output: (result.value ?? null) as JobStep['output'],
          finding: (result.value as PassedOn | null)?.passedOn ?? null,
        });
      await this.steps.watch.at('recorded', step, 'do');
    });
  }

  async undoAll(positions: readonly number[]): Promise<void> {
    await this.journal.begin('undo-begun', positions);
    await this.together(positions, async (position) => {
      const step = this.journal.step(position);
      await this.steps.watch.at('intended', step, 'undo');
      const result = await this.attempt(position, UNDO_AGAIN_MS, isPermitted, async () => {
        if (step.lasting) throw new Error(`the step "${step.name}" cannot be undone`);
        const named = this.steps.named(step.name);
        if (named.touchesQuorum?.('undo', step.input, step.output))
          await this.gates.requireUndo(step, this.sessions.signal);
        await named.undo?.(this.workOf(step));
        await this.steps.watch.at('effected', step, 'undo');
      });
      requirePermitted(result);
      // The step keeps the finding of its original failure, unless the undo itself fails.
      if ('finding' in result) await this.journal.settle('undo-failed', position, { finding: result.finding });
      else await this.journal.settle('step-undone', position);
      await this.steps.watch.at('recorded', step, 'undo');
    });
  }

  /** A failure is only logged, because the job freezes in any case. */
  async prepareFreeze(): Promise<void> {
    for (const step of begunSteps(this.journal.steps)) {
      const named = this.steps.find(step.name);
      if (!named?.isUndoneBeforeFreeze) continue;
      await named.undo?.(this.workOf(step)).catch((thrown: unknown) => {
        if (thrown instanceof LeaseLost || this.sessions.signal.aborted) throw thrown;
        this.log.warn(`job ${this.journal.job.id}: ${this.findingOf(thrown, step).message}`);
      });
    }
  }

  async leave(): Promise<void> {
    await leaveHosts(this.journal.steps, this.sessions.of);
  }

  /** Waits for all of them even if one throws: nothing of a stage may still be running when the next one begins. */
  private async together(positions: readonly number[], work: (position: number) => Promise<void>): Promise<void> {
    const results = await Promise.allSettled(positions.map(work));
    const failed = results.find((result) => result.status === 'rejected');
    if (failed) throw failed.reason;
  }

  private async attempt<T>(
    position: number,
    pausesMs: readonly number[],
    isWorthRetrying: (finding: Finding) => boolean,
    work: () => Promise<T>,
  ): Promise<Outcome<T>> {
    for (let tries = 0; ; tries += 1) {
      try {
        return { value: await work() };
      } catch (thrown) {
        if (thrown instanceof LeaseLost || this.sessions.signal.aborted) throw thrown;
        const finding = this.findingOf(thrown, this.journal.step(position));
        const pauseMs = pausesMs[tries];
        if (pauseMs === undefined || !isWorthRetrying(finding)) return { finding };
        await wait(pauseMs, undefined, { signal: this.sessions.signal });
        await this.journal.tryAgain(position, finding);
      }
    }
  }

  private findingOf(thrown: unknown, step: JobStep): Finding {
    if (thrown instanceof SshFailure || thrown instanceof HostRefusal || thrown instanceof StepFailure)
      return thrown.finding;
    this.log.error(thrown instanceof Error ? thrown : new Error(`thrown: ${typeof thrown}`));
    return error('step_crashed', step.subject, { step: step.name });
  }

  private workOf({ position }: JobStep): StepWork<unknown, unknown> | HostStepWork<unknown, unknown> {
    const { subject, hostId, input, output } = this.journal.step(position);
    const { of: hostOf, instanceId, qnetd, signal } = this.sessions;
    const work: StepWork<unknown, unknown> = {
      job: this.journal.job,
      subject,
      input,
      output,
      remember: (soFar) => this.journal.remember(position, soFar as JobStep['output']),
      hostOf,
      instanceId,
      qnetd,
      outputOf: (other, id) => this.outputOf(other, id),
      signal,
    };
    return hostId === null ? work : { ...work, hostId, host: () => hostOf(hostId) };
  }

  private outputOf<Output>({ declaration }: StepWithOutput<Output>, hostId: string): Output | null {
    const step = this.journal.steps.find((one) => one.name === declaration.name && one.hostId === hostId);
    return (step?.output ?? null) as Output | null;
  }
}

const withFailureAsWarning = (step: Step, tried: Outcome<unknown>): Outcome<unknown> =>
  'finding' in tried && step.ifItFails ? { value: passedOn(step.ifItFails(tried.finding)) } : tried;

const isTransient = (finding: Finding): boolean => TRANSIENT.has(finding.code);
const isPermitted = (finding: Finding): boolean => !asksForPermit(finding);

/** The undo would be refused too, so a step that a gate has refused has not failed, but was interrupted. */
const requirePermitted = (outcome: Outcome<unknown>): void => {
  if ('finding' in outcome && !isPermitted(outcome.finding)) throw new PermitMissing(outcome.finding);
};
