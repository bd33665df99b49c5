import { z } from 'zod';
import { jobSchema, planSchema } from '../changes/engine/records/jobs.schema.ts';
import { newNode } from '../inventory/clusters/clusters.schema.ts';
import { MAX_NODES } from '../inventory/clusters/rules/discovery.ts';
import { fingerprintField, newCredential } from '../inventory/hosts/hosts.schema.ts';
import { INVITATION_STATES } from '../inventory/tunnels/rules/enrolment.ts';
import { lineOptions } from '../inventory/tunnels/tunnels.schema.ts';
import { iso } from '../kernel/time.ts';
import { confirmed, findingSchema, label, pageOf, pageQuery, resource, time, uuid } from '../platform/http/schemas.ts';
import type { OnboardingState } from './read-onboarding.ts';
import { closedNodesIn, STAGES, unconfirmedKeysIn } from './rules/stage.ts';
import { by } from '../platform/http/filters.ts';

const nodes = z
  .array(newNode.pick({ address: true, sshPort: true, via: true }))
  .min(1)
  .max(MAX_NODES)
  .describe('One node is enough, unless the others have addresses or ports that it does not know.');

const hostKeys = z
  .array(fingerprintField)
  .max(MAX_NODES)
  .describe('The fingerprints that you compared on the nodes, in any order.');

const options = z
  .record(z.string(), z.unknown())
  .describe('The options of the `onboard` job, such as `acceptOddNodeRisk`.');

const restricted = z
  .boolean()
  .describe(
    'A `restrict` job follows by itself once the cluster has its vote. The plan is refused if that job would be.',
  );

const WAYS = ['nodes', 'invitation', 'clusterId', 'waitingClusterId'] as const;

export const newOnboarding = z
  .strictObject({
    customerId: uuid,
    customer: label.describe('Instead of `customerId`: a name, or a reference such as psa:4711. A new name is added.'),
    arbiterId: uuid.describe('By default the arbiter of the customer’s other clusters, or else the only one.'),
    nodes,
    invitation: lineOptions.describe('Instead of `nodes`: let the nodes connect through a tunnel.'),
    clusterId: uuid.describe('Instead of `nodes` and a customer: a cluster that is registered.'),
    waitingClusterId: uuid.describe('Instead of `nodes` and a customer: one from `waitingClusters.list`.'),
    user: newCredential.shape.user,
    credentialId: uuid.describe('By default as in `credentials.defaultFor`.'),
    hostKeys,
    restricted,
    options,
  })
  .partial()
  .superRefine((body, context) => {
    const has = (field: keyof typeof body): boolean => body[field] !== undefined;
    const refuse = (field: string, message: string): void =>
      context.addIssue({ code: 'custom', path: [field], message });
    if (WAYS.filter(has).length !== 1)
      refuse('nodes', 'give exactly one of nodes, invitation, clusterId and waitingClusterId');
    for (const field of (['user', 'credentialId', 'hostKeys'] as const).filter(has))
      if (!has('nodes')) refuse(field, 'is only for nodes');
    if (has('user') && has('credentialId')) refuse('user', 'give either user or credentialId');
    const recorded = ['customerId', 'customer', ...(has('clusterId') ? (['arbiterId'] as const) : [])] as const;
    if (has('clusterId') || has('waitingClusterId'))
      for (const field of recorded.filter(has)) refuse(field, 'is already on record for this cluster');
    else if (has('customerId') === has('customer')) refuse('customer', 'give either customer or customerId');
  })
  .meta({ id: 'NewOnboarding' });
export type NewOnboarding = z.output<typeof newOnboarding>;

export const onboardingInput = z
  .strictObject({
    hostKeys: hostKeys.describe('Further fingerprints that you compared on the nodes.'),
    nodes: nodes.describe('Replaces the nodes that you named, until the cluster is registered.'),
    arbiterId: uuid.describe('Replaces the arbiter, until the cluster is registered.'),
    options: options.describe('Replaces the options of the job.'),
    startQnetd: z.boolean().describe('With false, a missing qnetd is not started, and the plan is refused for it.'),
    stopAfter: z
      .enum(['discovery', 'registration'])
      .describe('Stops at the stage `ready` when the nodes are known, or when the cluster is registered.'),
    acceptUnreachedNodes: z
      .boolean()
      .describe('Registers the cluster even if a node does not answer. It gets no vote until that node is confirmed.'),
  })
  .partial()
  .optional()
  .meta({ id: 'OnboardingInput' });
export type OnboardingInput = NonNullable<z.output<typeof onboardingInput>>;

export const furtherLines = lineOptions
  .pick({ proxy: true })
  .extend({ revokeEarlier: z.boolean().optional().describe('Whether its earlier invitation commands stop working.') })
  .optional()
  .meta({ id: 'FurtherLines' });
export type FurtherLines = NonNullable<z.output<typeof furtherLines>>;

export const onboardingApproval = z
  .strictObject({ confirmed: confirmed.unwrap().describe('The `outline` of the plan that you have read.') })
  .meta({ id: 'OnboardingApproval' });

export const onboardingQuery = pageQuery.extend({ ...by.customer, ...by.cluster, ...by.name, ...by.period });

const stage = z
  .enum(STAGES)
  .describe(
    [
      '`ready`: call `onboardings.continue`.',
      '`calling-in`, `preparing`, `running`: wait for the nodes, the qnetd or the job.',
      '`host-keys`: compare `unconfirmedKeys`, and continue with them.',
      '`access`: add `login` to `nodesWithoutKey`, and continue.',
      '`plan`: call `onboardings.approve`.',
      '`blocked`: fix what `findings` says, and continue.',
      '`done`: the cluster has its vote, and is restricted if you asked for that. `removed`: it was deleted before that.',
    ].join(' '),
  );

const place = {
  address: z.string(),
  sshPort: z.int(),
  via: uuid.nullable().describe('Its jump host or tunnel; null if it is reached directly, or has not connected.'),
};

const jobKind = z
  .enum(['onboard', 'reconcile'])
  .nullable()
  .describe('Of the plan: `reconcile` takes over a quorum device that the cluster already has.');

export const previewSchema = resource('OnboardingPreview', {
  customerId: uuid.nullable().describe('null if the customer would be added.'),
  arbiterId: uuid.nullable().describe('null if you have to name one.'),
  clusterId: uuid.nullable().describe('The cluster that is registered with the first node, if there is one.'),
  jobKind,
  plan: planSchema.nullable().describe('Only if you gave `clusterId`.'),
});

export const onboardingSchema = resource('Onboarding', {
  id: uuid,
  customerId: uuid,
  arbiterId: uuid,
  clusterId: uuid.nullable().describe('null until the cluster is registered.'),
  stage,
  invited: z.boolean().describe('Whether its nodes connect through tunnels.'),
  invitationIds: z.array(uuid),
  invitationState: z
    .enum(INVITATION_STATES)
    .nullable()
    .describe('Of its latest commands; null once the cluster is registered.'),
  restricted,
  name: z.string().nullable().describe('The name of the cluster; null until a node has been asked.'),
  nodes: z.array(
    resource('OnboardingNode', {
      name: z.string().nullable(),
      ...place,
      fingerprint: z
        .string()
        .nullable()
        .describe('Its host key, from the discovery until the cluster is registered. null if nobody vouches for one.'),
      confirmed: z.boolean().describe('Whether `fingerprint` is confirmed.'),
    }),
  ),
  namedNodes: z.array(z.object(place)).describe('The `nodes` that you gave.'),
  missingNodes: z.int().describe('How many invited nodes have not run their invitation command yet.'),
  unusedLines: z.int().describe('How many of its invitation commands can still be used.'),
  lines: z
    .array(z.string())
    .describe(
      'One for the root shell of each node. Only in the answers of `onboardings.create` and `onboardings.invite`.',
    ),
  unconfirmedKeys: z.array(z.object({ address: z.string(), sshPort: z.int(), fingerprint: z.string() })),
  nodesWithoutKey: z.array(z.string()).describe('The addresses of the nodes that refuse `login`.'),
  login: z
    .object({ user: z.string(), publicKey: z.string() })
    .nullable()
    .describe('The key that the nodes need in `authorized_keys` of this user. null if an invitation command adds it.'),
  findings: z.array(findingSchema).describe('Why it cannot go on, and the warnings of the discovery.'),
  jobKind,
  plan: planSchema.nullable(),
  jobId: jobSchema.shape.id.nullable().describe('The job that runs, or that has just ended.'),
  version: z.int(),
  createdAt: time,
});
export const onboardingPageSchema = pageOf(onboardingSchema);

export const presentOnboarding = (state: OnboardingState, lines: readonly string[] = []) => {
  const { onboarding, cluster, job, credential, missingNodes, unusedLines } = state;
  const { id, customerId, arbiterId, clusterId, given, progress, version } = onboarding;
  const shown = cluster?.nodes ?? progress.found?.nodes ?? given.nodes.map((node) => ({ ...node, name: null }));
  const isWaiting = !job && state.stage === progress.stage;
  const findings = isWaiting ? progress.findings : job?.finding && state.stage === 'blocked' ? [job.finding] : [];
  const planned = isWaiting ? progress.planned : undefined;
  return {
    id,
    customerId,
    arbiterId,
    clusterId,
    stage: state.stage,
    invited: given.invitationIds.length > 0,
    invitationIds: given.invitationIds,
    invitationState: state.invitationState,
    restricted: given.restricted,
    name: cluster?.name ?? progress.found?.name ?? null,
    nodes: shown.map((node) => ({ fingerprint: null, confirmed: false, ...node })),
    namedNodes: given.nodes,
    missingNodes,
    unusedLines,
    lines,
    unconfirmedKeys: state.stage === 'host-keys' ? unconfirmedKeysIn(findings) : [],
    nodesWithoutKey: state.stage === 'access' ? closedNodesIn(findings, shown) : [],
    login: credential && { user: credential.user, publicKey: credential.publicKey },
    // Their advice is for a cluster that is registered.
    findings: findings.filter(({ code }) => state.stage !== 'host-keys' || code !== 'host_key_unconfirmed'),
    jobKind: planned?.kind ?? null,
    plan: planned?.plan ?? null,
    jobId: job?.id ?? null,
    version,
    createdAt: iso(onboarding.createdAt),
  };
};
