import { hostStep, StepFailure, type HostStepWork, type ServicesOf } from '../../engine/step.ts';
import { gatherFacts } from '../../engine/hosts/gather-facts.ts';
import { nodeVoteFinding } from './rules/node-vote.ts';
import type { RotationProof } from './rules/proof.ts';
import { tryCertificate, type TrialInput } from '../../steps/certificates/try-certificate.ts';
import { VOTE_S } from '../../steps/device/qdevice.ts';
import { untilStable } from '../../steps/until-stable.ts';
import { section, type Sections } from '../../../corosync/facts/sections.ts';
import { SCRIPTS } from '../../../corosync/scripts.ts';
import { qdeviceTool } from '../../../corosync/tools/qdevice-tool.ts';
import { qnetdListTool } from '../../../corosync/tools/qnetd-tool.ts';
import { quorumtool } from '../../../corosync/tools/quorumtool.ts';
import { error, type Finding } from '../../../kernel/finding.ts';
import { CLOCK } from '../../../platform/clock/clock.ts';

interface Input extends TrialInput {
  readonly proof: RotationProof;
  /** Identifies a restart that was already done for this certificate. */
  readonly stage: string;
  /** Node votes that must be online before a restart. */
  readonly votes: number;
}

const USES = { clock: CLOCK } as const;
type Services = ServicesOf<typeof USES>;

/**
 * Proves that qnetd accepts the new certificate of one node, and waits until both the node and qnetd confirm its vote. Only then is it the
 * next node's turn.
 */
export const proveCertificate = hostStep({
  name: 'prove-certificate',
  title: 'Check that qnetd accepts the new certificate',
  needsNoWindow: true,
  uses: USES,
  touchesQuorum: (direction, { proof }: Input) => direction === 'do' && proof === 'restart',

  async do(work: HostStepWork<Input>, services): Promise<void> {
    if (work.input.proof === 'handshake') await requireAccepted(work);
    else await restart(work);
    // A device that had lost its connection tries again within 8 s (measured). The rest is for a slow host.
    await untilStable(() => check(services, work), { patienceMs: 40_000, pauseMs: 100, signal: work.signal });
  },

  /** The device reads the old certificate when it next connects, so nothing has to be restarted. */
  undo: null,
});

const check = async (
  { clock }: Services,
  { job, subject, hostId, input, hostOf, qnetd }: HostStepWork<Input>,
): Promise<Finding | null> => {
  const clients = (sections: Sections) => qnetdListTool.parse(section(sections, `clients.${qnetd.key}`), 'arbiter');
  const [node, arbiter] = await Promise.all([
    gatherFacts(hostOf(hostId), SCRIPTS.lookNode, clock, (sections) => ({
      quorum: quorumtool.parse(section(sections, 'quorum'), subject),
      device: qdeviceTool.parse(section(sections, 'device'), subject),
    })),
    gatherFacts(hostOf(job.arbiterId), SCRIPTS.lookArbiter, clock, clients, [qnetd.key]),
  ]);
  if ('unreachable' in node) return node.unreachable;
  if ('unreachable' in arbiter) return arbiter.unreachable;
  return nodeVoteFinding(subject, input.clusterName, node.facts, arbiter.facts);
};

const requireAccepted = async (work: HostStepWork<Input>): Promise<void> => {
  const trial = await tryCertificate(work, 'accepted');
  const { subject, qnetd } = work;
  if (trial.verdict === 'refused') {
    const { alert } = trial;
    throw new StepFailure(error('certificate_not_accepted', subject, { alert, database: qnetd.database }));
  }
  if (trial.verdict === 'unclear')
    throw new StepFailure(error('certificate_not_proven', subject, { detail: trial.why }));
};

const restart = async ({ host, input: { votes, stage } }: HostStepWork<Input>): Promise<void> => {
  await host().change(SCRIPTS.restartQdevice, {
    args: [String(votes), stage, String(VOTE_S)],
    timeoutMs: (VOTE_S + 15) * 1000,
  });
};
