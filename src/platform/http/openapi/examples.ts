import { ANSWER_VALUES } from './example-values.ts';
import { knownValuesOf, nameIn, resolved, type Components, type JsonSchema } from './json-schema.ts';
import { STORY, TEXTS, PERMIT } from './example-story.ts';

const { address, arbiterId, clusterId, credentialId, cron, customerId, fingerprint, from, timeZone, to, url } = STORY;

const tool = (stdout: string) => ({ exitCode: 0, stdout, stderr: '' });

const FLEET = {
  credentials: [{ name: 'arbiters', user: 'root' }],
  arbiters: [{ name: 'arb-fra-1', address: '192.0.2.2', hostKey: fingerprint }],
  customers: [
    {
      name: 'Bäckerei Hansen',
      refs: ['psa:4711'],
      clusters: [
        {
          name: 'hansen-pve',
          arbiter: 'arb-fra-1',
          kind: 'pve',
          onboarded: true,
          nodes: [{ address }, { address: '192.0.2.12' }],
        },
      ],
    },
  ],
  rotationSchedules: [{ cron, timeZone, durationMinutes: 120, reason: 'Sunday nights only' }],
};

/** By the name of the schema. */
const REQUESTS: Readonly<Record<string, object>> = {
  AgentReport: {
    sequence: 812,
    sentAt: from,
    tools: { quorum: tool('Quorum information\n…'), device: tool('Qdevice information\n…') },
  },
  AlertChange: { taken: true, ticket: { system: 'psa', id: 'T-2042' } },
  IncidentChange: { taken: true, note: 'On my way.' },
  AlertRuleSettings: { enabled: true, severity: 'critical', afterSeconds: 60, resolveAfterSeconds: 120 },
  AppliedFleet: {
    changes: [
      {
        action: 'job',
        what: 'cluster Bäckerei Hansen/hansen-pve',
        details: 'onboard',
        entry: 'fleet.customers.0.clusters.0',
        jobs: [{ kind: 'onboard', clusterId }],
      },
    ],
    outline: ['! cluster Bäckerei Hansen/hansen-pve: onboard'],
    remaining: 0,
    findings: [],
  },
  ArbiterChange: { name: 'arb-fra-2' },
  ClusterChange: { name: 'hansen-pve' },
  CredentialChange: { name: 'arbiters' },
  CustomerChange: { requiresApproval: true },
  DefaultCredential: { customerId },
  ExportedFleet: FLEET,
  FleetToApply: { fleet: FLEET, dryRun: true },
  ForgetArbiter: { dryRun: true, withClusters: true },
  ForgetCluster: { dryRun: true },
  HostChange: { address: '192.0.2.21' },
  HostKeyConfirmation: { fingerprint },
  JumpHostChange: { address: '198.51.100.21' },
  KeptAccess: { ids: ['019ab2c0-5a6e-7d3f-8a41-3c6f0d2b9e17'] },
  NewArbiter: { name: 'arb-fra-1', address: '192.0.2.2', credentialId, hostKeyFingerprint: fingerprint },
  NewCampaign: { kind: 'rotation', selector: { customerId }, reason: 'An administrator has left', dryRun: true },
  NewCluster: { customerId, arbiterId, address, hostKeys: [fingerprint] },
  NewCredential: { name: 'arbiters', user: 'root', generate: true },
  NewCustomer: { name: 'Bäckerei Hansen', externalRefs: [{ system: 'psa', id: '4711' }] },
  NewDiscovery: { customerId, address, hostKeys: [fingerprint] },
  NewErasure: { name: 'Bäckerei Hansen' },
  NewFreeze: { reason: 'Network maintenance in Frankfurt (Anna)' },
  NewInvitation: { customerId, nodes: 2 },
  NewJob: { kind: 'onboard', clusterId, dryRun: true },
  NewStandby: { name: 'second', address: '192.0.2.3', credentialId, hostKeyFingerprint: fingerprint },
  NewJumpHost: { name: 'bastion', customerId, address: '198.51.100.20', credentialId, hostKeyFingerprint: fingerprint },
  MailRecipientChange: { monthlyTest: true },
  NewMailRecipient: { address: 'noc@msp.example' },
  NewMaintenanceWindow: {
    clusterId,
    from: '2026-12-26T20:00:00+01:00',
    to: '2026-12-26T22:00:00+01:00',
    reason: 'New disks',
  },
  NewNode: { address: '192.0.2.13', hostKeyFingerprint: fingerprint },
  NewOnboarding: { customerId, nodes: [{ address }], hostKeys: [fingerprint] },
  OnboardingApproval: { confirmed: ['step write-config on pve-1'] },
  OnboardingInput: { hostKeys: [fingerprint] },
  FurtherLines: {},
  NewPermit: { text: PERMIT, signature: 'U1NIU0lH' },
  NewRefusedSubject: { subject: 'anna', reason: 'Has left the company' },
  NewRenewalPolicy: { validityMinutes: 129_600 },
  NewReport: { kind: 'availability', format: 'pdf', customerId, from, to },
  NewReportSchedule: { kind: 'availability', format: 'pdf', customerId, covers: 'month', cron: '0 6 1 * *', timeZone },
  NewRevocation: { reason: 'keyCompromise', now: true },
  NewRotationSchedule: { customerId, cron, timeZone, durationMinutes: 120, reason: 'Sunday nights only' },
  NewRebootLock: { clusterId, node: 'pve-1', owner: 'patch night' },
  RebootLockRelease: { owner: 'patch night' },
  NewScan: { address },
  NewSigner: { name: 'anna', publicKey: TEXTS['publicKey'] },
  RemoveCluster: { dryRun: true },
  RemoveCustomer: { offboard: true, dryRun: true },
  NewToken: { name: 'night shift', scopes: ['operate'] },
  NewWebhook: { name: 'ticket system', url },
  Promotion: { oldHostIsOff: true, dryRun: true },
  Rebuild: { hostKeyFingerprint: fingerprint, oldHostIsOff: true },
  Rejection: { reason: 'The customer has not agreed yet' },
  RenewalPolicyChange: { renewBeforeMinutes: 43_200 },
  SecretRotation: { overlapHours: 24 },
  TicketReport: { ticket: { id: 'T-2042', state: 'closed' } },
  TokenRotation: { overlapMinutes: 60 },
  TunnelKeySwitch: { without: [] },
  TunnelMove: {},
  WebhookChange: { state: 'disabled' },
  WindowsToClose: { customerId },
};

/** Stands for a text that has no example yet. A test looks for it. */
export const MISSING = 'string';

/**
 * An example for a schema. That of a request is written out. That of an answer is put together from a value for each
 * field, so it cannot lack a field that was added later.
 */
export const exampleOf = (whole: JsonSchema, components: Components): unknown => {
  const valueOf = (part: JsonSchema, owner: string, field: string): unknown => {
    const known = [`${owner}.${field}`, field].find((key) => key in ANSWER_VALUES);
    const { $ref = part.allOf?.[0]?.$ref } = part;
    const schema = resolved(part, components);
    const { type, properties, required, items, format, minimum, oneOf, anyOf = oneOf } = schema;
    const values = knownValuesOf(schema);
    const name = $ref === undefined ? owner : nameIn($ref);
    const value = ANSWER_VALUES[known ?? ''];
    if (known !== undefined && fits(value, { ...schema, ...part })) return value;
    if (anyOf?.[0]) return valueOf(anyOf[0], name, field);
    if (values) return values[0];
    if (format !== undefined) return ANSWER_VALUES[format];
    if (type === 'array') return [valueOf(items as JsonSchema, name, field)];
    if (type === 'boolean') return false;
    if (type === 'integer' || type === 'number') return minimum ?? 0;
    if (type === 'string') return part.nullable === true ? null : MISSING;
    if (required && !properties) return Object.fromEntries(required.map((key) => [key, 0]));
    const fields = Object.entries(properties ?? {}) as [string, JsonSchema][];
    return Object.fromEntries(fields.map(([key, of]) => [key, valueOf(of, name, key)]));
  };
  return REQUESTS[nameIn(whole.$ref ?? '')] ?? valueOf(whole, '', '');
};

/** Fields of different schemas can have the same name and another type. */
const fits = (value: unknown, schema: JsonSchema): boolean => {
  const { nullable, type, anyOf = [] } = schema;
  const allowed = knownValuesOf(schema);
  if (value === null) return nullable === true || anyOf.some((one) => one.nullable === true);
  if (allowed) return allowed.includes(value);
  return (Array.isArray(value) ? 'array' : typeof value) === (type === 'integer' ? 'number' : type);
};
