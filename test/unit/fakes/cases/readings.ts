import { expect } from 'vitest';
import { seenCertificates } from '../../../../src/certificates/seen-certificates.ts';
import { nodeGlance } from '../../../../src/changes/rules/gates/step-gates.ts';
import { rejoinFacts } from '../../../../src/changes/rules/jobs/rejoin.ts';
import { accessFacts } from '../../../../src/corosync/facts/access.ts';
import { arbiterFacts } from '../../../../src/corosync/facts/arbiter-facts.ts';
import { drainFacts } from '../../../../src/corosync/facts/drain-facts.ts';
import { nodeFacts } from '../../../../src/corosync/facts/node-facts.ts';
import { answer, section, type Sections } from '../../../../src/corosync/facts/sections.ts';
import { SCRIPTS } from '../../../../src/corosync/scripts.ts';
import { qnetdListTool } from '../../../../src/corosync/tools/qnetd-tool.ts';
import { listedCluster } from '../../../../src/inventory/clusters/rules/discovery.ts';
import { instant } from '../../../../src/kernel/time.ts';
import { fingerprintOfKey } from '../../../../src/platform/crypto/ssh-keys.ts';
import { parseNodeReading } from '../../../../src/votes/store/raw-reading.ts';
import { addressOf } from '../../../features/fake-cluster.ts';
import { DEGRADED, devicesRun, hasDatabase, OLD, ONBOARDED, type ReadingCase } from '../case.ts';
import { RESTRICTED, WITH_KEYS } from './gate.ts';
import { HELD } from './hand-over.ts';
import { LOCK, MARK_LOCK } from './reboot-lock.ts';

const NOW = instant(0);
const KNOWN = { kind: 'known' };

/** The facts that follow from the state of a fake. Its clock, its free space and so on are constants. */
const ofNode = (sections: Sections) => {
  const facts = nodeFacts(sections, NOW, 'node');
  const { isRoot, packages, config, runningVersion, quorum, database, support, sbd, pve } = facts;
  const files = facts.files.filter((path) => !path.includes('nssdb.umpire-'));
  const device = facts.device.kind === 'known' ? facts.device : facts.device.kind;
  const unit = facts.units.get('corosync-qdevice.service');
  return { isRoot, packages, config, runningVersion, quorum, database, support, sbd, pve, files, device, unit };
};

const ofArbiter = (sections: Sections) => {
  const { isRoot, database, status, clusters, lacking, certifiedByStockTools } = arbiterFacts(sections, NOW, 'arbiter');
  return { isRoot, database, status, clusters, lacking, certifiedByStockTools };
};

/** A fake does not say whether the running configuration has a device, nor when corosync has started. */
const parseReading = (sections: Sections) => {
  const reading = parseNodeReading({ tools: Object.fromEntries(sections) }, 'node');
  const details = { ...('details' in reading && reading.details), isCorosyncNew: null, isCorosyncStarting: null };
  return { ...reading, deviceIsConfigured: null, details };
};

const answers =
  (...names: readonly string[]) =>
  (sections: Sections) =>
    Object.fromEntries(names.map((name) => [name, answer(sections, name)]));

type Details = Omit<ReadingCase, 'script' | 'title' | 'on' | 'args' | 'reads'>;

const readingsOf = (
  reading: Omit<ReadingCase, keyof Details | 'title'>,
  cases: Readonly<Record<string, Details>>,
): ReadingCase[] => Object.entries(cases).map(([title, details]) => ({ ...reading, title, ...details }));

export const READINGS: readonly ReadingCase[] = [
  ...readingsOf(
    { script: SCRIPTS.gatherNode, on: 'node', reads: ofNode },
    {
      'without a device': { facts: { database: 'absent', device: 'down', unit: { enabled: 'disabled' } } },
      'with a device': { given: ONBOARDED, facts: { database: `link ${OLD}`, device: KNOWN, quorum: KNOWN } },
      'with a held device': {
        given: [hasDatabase],
        earlier: HELD,
        facts: { files: expect.arrayContaining(['/etc/corosync/qdevice/umpire-hold']) },
      },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookNode, on: 'node', reads: parseReading },
    {
      'with a device': { given: ONBOARDED, facts: { quorum: KNOWN, device: KNOWN, addresses: [addressOf(1)] } },
      'without a device': { facts: { device: { kind: 'down' } } },
      'with a held device': { given: [hasDatabase], earlier: HELD, facts: { hold: 'brief' } },
      'after its peer has crashed': { given: DEGRADED, facts: { quorum: { value: { nodeCount: 1 } } } },
      'after its peer was shut down': {
        given: [...DEGRADED, ({ cluster }) => cluster.shutDown.add(2)],
        facts: { details: { departures: { nodeIds: [2] } } },
      },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookGates, on: 'node', reads: (sections) => nodeGlance(sections, 'node') },
    { 'while a node is away': { given: DEGRADED, facts: { quorum: { value: { nodeCount: 1 } }, signs: [] } } },
  ),
  ...readingsOf(
    { script: SCRIPTS.configState, on: 'node', reads: answers('file', 'running', 'master', 'draft') },
    { 'of a plain node': { facts: { running: 'totem.config_version (u64) = 7', master: null } } },
  ),
  ...readingsOf(
    {
      script: SCRIPTS.lookUnit,
      on: 'node',
      args: ['corosync-qdevice.service'],
      reads: answers('wanted', 'mask', 'runtimeMask'),
    },
    {
      'of a disabled device': { facts: { wanted: null } },
      'of an enabled device': { given: ONBOARDED, facts: { wanted: '/lib/systemd/system/corosync-qdevice.service' } },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookLogin, on: 'node', reads: answers('user') },
    { 'as root': { facts: { user: '0' } } },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookStandby, on: 'arbiter', reads: answers('copies') },
    { 'without a copy': { facts: { copies: '' } } },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookAccess, on: 'node', reads: (sections) => accessFacts(sections, (key) => key) },
    {
      'without a gate': { given: WITH_KEYS, facts: { gate: null, lines: [{ state: 'open' }, { state: 'open' }] } },
      'of a restricted node': {
        given: WITH_KEYS,
        earlier: RESTRICTED,
        facts: { signers: ['AAAAanna'], lines: [{ state: 'open' }, { state: 'gated' }], unsafeSettings: [] },
      },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookNode, on: 'node', reads: answers('ungated') },
    {
      'of an unrestricted node': { facts: { ungated: null } },
      'over a login from before the restriction': { given: WITH_KEYS, earlier: RESTRICTED, facts: { ungated: '' } },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookRejoin, on: 'node', reads: (sections) => ({ ...rejoinFacts(sections), ownNames: null }) },
    { 'of a member': { facts: { runningVersion: '7', versionExit: null } } },
  ),
  ...readingsOf(
    {
      script: SCRIPTS.discoverCluster,
      on: 'node',
      reads: (sections) => listedCluster(sections, addressOf(1), fingerprintOfKey),
    },
    { 'with all nodes': { facts: { ok: true } }, 'while a node is away': { given: DEGRADED, facts: { ok: true } } },
  ),
  ...readingsOf(
    {
      script: SCRIPTS.gatherCertificates,
      on: 'node',
      reads: (sections) => ({ certificates: seenCertificates(sections, 'node') }),
    },
    { 'without a database': { facts: { certificates: [] } } },
  ),
  ...readingsOf(
    { script: SCRIPTS.lookDrain, on: 'node', reads: (sections) => drainFacts(sections, 'pve1', false) },
    {
      'without a lock': { facts: { mark: null, ha: null } },
      'with the mark of one': { earlier: [MARK_LOCK], facts: { mark: { lockId: LOCK, node: 'pve1' } } },
    },
  ),
  ...readingsOf(
    { script: SCRIPTS.gatherArbiter, on: 'arbiter', args: ['stock'], reads: ofArbiter },
    { 'with clients': { given: [devicesRun], facts: { database: `link ${OLD}`, status: KNOWN, clusters: KNOWN } } },
  ),
  ...readingsOf(
    {
      script: SCRIPTS.lookClients,
      on: 'arbiter',
      args: ['stock'],
      reads: (sections) => qnetdListTool.parse(section(sections, 'clients'), 'arbiter'),
    },
    { 'with clients': { given: [devicesRun], facts: { value: [{ clients: [{ nodeId: 1 }, { nodeId: 2 }] }] } } },
  ),
];
