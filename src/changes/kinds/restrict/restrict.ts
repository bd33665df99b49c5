import { Injectable } from '@nestjs/common';
import { z } from 'zod';
import { clusterOf, clusterIdOf, type JobKind, type PlanRequest } from '../../engine/job-kind.ts';
import { inStages, refusal, type Plan, type PlannedStep } from '../../rules/jobs/plan.ts';
import { AuthorizedKeys } from '../../steps/access/authorized-keys.ts';
import { KeyUsersStore } from '../../steps/access/key-users.store.ts';
import { keysOf } from '../../steps/access/rules/keys-on-node.ts';
import { HostsStore } from '../../../inventory/hosts/hosts.store.ts';
import { CustomersStore } from '../../../customers/customers.store.ts';
import type { ClusterWithNodes } from '../../../inventory/clusters/clusters.store.ts';
import { isSameRestriction, Restrictions } from '../../../inventory/clusters/restrictions.ts';
import { Installation } from '../../../inventory/hosts/installation.ts';
import { findAccess } from '../../../inventory/hosts/read-access.ts';
import { Permits } from '../../../inventory/permits/permits.ts';
import { signersFile, type Restriction } from '../../../inventory/permits/rules/restriction.ts';
import { error, hasError, info, warning, type Finding } from '../../../kernel/finding.ts';
import { customerLabel } from '../../../kernel/permit.ts';
import { notFound } from '../../../kernel/refusal.ts';
import { EVERYTHING } from '../../../kernel/scope.ts';
import { Database } from '../../../platform/database/database.ts';
import { jobStep, hostStep, StepFailure, type StepWork, type HostStepWork, type PassedOn } from '../../engine/step.ts';
import { theJob } from '../../../kernel/actor.ts';
import { deleteForGood, runScript } from '../../steps/run-script.ts';
import { SCRIPTS, UMPIRE_GATE } from '../../../corosync/scripts.ts';
import { randomNonceText } from '../../../platform/crypto/random.ts';
import { gateRequest } from '../../../platform/ssh/gate-request.ts';
import type { Script } from '../../../platform/ssh/script.ts';
import { liftRestriction, proveRestriction, restrictKey } from './key-steps.ts';
import { decideLift, decideRestriction, droppedSigners, usesGate } from './rules/decide.ts';
import { seenAmong, type NodeAccess, type SeenAccess } from './rules/situation.ts';

const options = z.strictObject({
  lift: z.boolean().default(false).describe('End the restriction, and remove the gate.'),
});
type Options = z.output<typeof options>;

interface Input {
  readonly before: Restriction | null;
  readonly after: Restriction | null;
}

const storing =
  (which: keyof Input) =>
  async (
    { job, input }: StepWork<Input>,
    { database, restrictions }: { database: Database; restrictions: Restrictions },
  ): Promise<void> => {
    await database.write((tx) => restrictions.store(tx, theJob(job.id), clusterIdOf(job), input[which]));
  };

/** The record is there for as long as any node may be restricted, because a window is signed for the label in it. */
const recordRestriction = jobStep({
  name: 'record-restriction',
  title: 'Record whether the cluster is restricted',
  undoTitle: 'Restore the earlier record',
  needsNoWindow: true,
  uses: { database: Database, restrictions: Restrictions },
  do: storing('after'),
  undo: storing('before'),
});

/** It touches no daemon, so the cluster need not be onboarded. */
@Injectable()
export class Restrict implements JobKind<Options> {
  readonly name = 'restrict';
  readonly description =
    'Puts Umpire’s SSH key on each node behind the gate, or gives restricted nodes the present gate and signers. All nodes must answer, except for lifting.';
  readonly about = 'cluster';
  readonly changes = true;
  readonly options = options;

  constructor(
    private readonly database: Database,
    private readonly customers: CustomersStore,
    private readonly authorized: AuthorizedKeys,
    private readonly users: KeyUsersStore,
    private readonly hosts: HostsStore,
    private readonly permits: Permits,
    private readonly installation: Installation,
  ) {}

  plan(request: PlanRequest<Options>): Promise<Plan> {
    return request.options.lift ? this.planLift(request) : this.planRestriction(request);
  }

  private async planRestriction(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const [signers, routine] = [await this.permits.signers(), await this.permits.routine()];
    if (signers.length === 0) return refusal([error('signers_missing', cluster.name)]);
    if (!routine?.isComplete || !signers.some(({ fingerprint }) => fingerprint === routine.signerFingerprint))
      return refusal([error('routine_not_signed', cluster.name)]);
    const nodes = await this.read(request);
    const seen = seenAmong(nodes);
    const wanted = { ...(await this.permits.wanted()), customer: await this.labelFor(cluster, seen) };
    const { install, update, restrict, findings } = decideRestriction({
      nodes,
      wanted,
      installation: await this.installation.id(),
      heldKeys: await this.hosts.heldAmong(
        this.database.read,
        seen.flatMap(({ facts }) => facts.lines ?? []),
      ),
    });
    if (hasError(findings)) return refusal(findings);
    const dropped = droppedSigners(signers, cluster, seen);
    if (dropped.length > 0) return refusal(dropped);
    const gate = { customer: wanted.customer, signers: signersFile(signers) };
    const having = (step: typeof installGate, some: readonly SeenAccess[]) =>
      some.map(({ address, id, user }) => step(address, id, { ...gate, user }));
    const record = { before: cluster.restriction, after: wanted };
    const steps = inStages(
      [...having(installGate, install), ...having(testGate, update)],
      having(updateGate, update),
      isSameRestriction(record.before, wanted) ? [] : [recordRestriction(cluster.name, record)],
      // One at a time, because they may share the file.
      ...restrict.map((node) => [restrictKey(node.address, node.id, { isFirst: !usesGate(node) })]),
      [...new Set([...update, ...restrict])].map(({ address, id }) => proveRestriction(address, id)),
    );
    return planOf(cluster, steps, findings);
  }

  private async planLift(request: PlanRequest<Options>): Promise<Plan> {
    const cluster = clusterOf(request.target);
    const { lift, clear, isComplete, findings } = decideLift(await this.read(request), await this.installation.id());
    if (hasError(findings)) return refusal(findings);
    const record = { before: cluster.restriction, after: null };
    const steps = inStages(
      ...lift.map(({ address, id }) => [liftRestriction(address, id)]),
      isComplete && record.before ? [recordRestriction(cluster.name, record)] : [],
      clear.map(({ address, id }) => deleteGate(address, id)),
    );
    return isComplete ? planOf(cluster, steps, findings) : { steps, findings, quorum: null };
  }

  private read({ target, openHost }: PlanRequest<Options>): Promise<NodeAccess[]> {
    return Promise.all(
      clusterOf(target).nodes.map(async (node) => {
        const { id, address, credentialId, clusterId } = node;
        const credential = await this.authorized.credentialOf(node);
        const isShared = await this.users.isNeededByOthers(this.database.read, credentialId, clusterId);
        const found = await findAccess(openHost(id, address));
        return { id, address, user: credential.user, keys: keysOf(credential), isShared, found };
      }),
    );
  }

  /** Restricted nodes keep their label if the customer is renamed, or the open window might no longer be theirs. */
  private async labelFor({ customerId, restriction }: ClusterWithNodes, nodes: readonly SeenAccess[]): Promise<string> {
    const installed = nodes.filter(usesGate).map(({ facts }) => facts.identity?.customer);
    const known = restriction?.customer ?? installed.find((label) => label?.startsWith(`${customerId} `));
    if (known) return known;
    const customer = await this.customers.find(this.database.read, EVERYTHING, customerId);
    if (!customer) throw notFound('customer');
    return customerLabel(customer);
  }
}

const planOf = ({ name, restriction }: ClusterWithNodes, steps: PlannedStep[], findings: readonly Finding[]): Plan => {
  const unchanged = info('restriction_unchanged', name, { isRestricted: restriction !== null });
  return { steps, findings: steps.length > 0 ? findings : [unchanged, ...findings], quorum: null };
};

interface GateInput {
  /** The label of the customer. */
  readonly customer: string;
  /** The text of their file. */
  readonly signers: string;
  /** The user of the service's login. */
  readonly user: string;
}

const TEST_MS = 15_000;
const uses = { permits: Permits, installation: Installation };

/** Both scripts first run a copy of the gate with a real request, and change nothing if it is refused. */
const running =
  (script: Script) =>
  async (
    { host, input, subject }: HostStepWork<GateInput>,
    services: { permits: Permits; installation: Installation },
  ): Promise<void> => {
    const [installation, routine] = [await services.installation.id(), await services.permits.routine()];
    if (!routine?.isComplete) throw new StepFailure(error('routine_not_signed', subject));
    const call = { args: [randomNonceText(), installation], timeoutMs: TEST_MS, permits: { routine } };
    const payload = {
      PAYLOAD_GATE: UMPIRE_GATE.text.trimEnd(),
      PAYLOAD_IDENTITY: `${installation}\n${input.customer}`,
      PAYLOAD_SIGNERS: input.signers.trimEnd(),
      PAYLOAD_REQUEST: gateRequest(SCRIPTS.lookLogin, call),
    };
    await host().change(script, { args: [input.user], payload });
  };

const installGate = hostStep({
  name: 'install-gate',
  title: 'Install the gate, and test it',
  undoTitle: 'Remove the gate',
  uses,
  do: running(SCRIPTS.installGate),

  undo: runScript(SCRIPTS.removeGate),
});

/** Lets the job turn back while no node has changed. */
const testGate = hostStep({
  name: 'test-gate',
  title: 'Test the new gate and signers',
  uses,
  do: running(SCRIPTS.testGate),
  undo: null,
});

/** It is lasting, because an undo would bring back a signer who was removed. */
const updateGate = hostStep({
  name: 'update-gate',
  title: 'Update the gate and its signers',
  lasting: true,
  uses,
  do: running(SCRIPTS.installGate),
  undo: null,
});

/** The gate does nothing once no key uses it, so a failure is only a warning. */
const deleteGate = hostStep({
  name: 'delete-gate',
  title: 'Remove the gate',
  lasting: true,

  do({ host, subject }: HostStepWork<object, PassedOn>): Promise<PassedOn> {
    return deleteForGood(
      () => host().change(SCRIPTS.removeGate),
      (cause) => warning('gate_left_on_node', subject, cause),
    );
  },

  undo: null,
});
