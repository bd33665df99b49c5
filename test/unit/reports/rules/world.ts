import type { CheckResult } from '../../../../src/conformance/rules/check.ts';
import type { FindingCode } from '../../../../src/kernel/findings/catalogue.ts';
import type { Body, ReportDocument, ReportFrame } from '../../../../src/reports/rules/document.ts';
import { Refusals } from '../../../../src/reports/rules/kinds/refusals.ts';
import { accessBody } from '../../../../src/reports/rules/kinds/access.ts';
import {
  availabilityOverview,
  availabilityTables,
  type AvailabilityData,
} from '../../../../src/reports/rules/kinds/availability.ts';
import { certificatesBody, type CertificateInReport } from '../../../../src/reports/rules/kinds/certificates.ts';
import {
  conformanceBody,
  type CheckInReport,
  type ConformanceData,
  type SubjectInReport,
} from '../../../../src/reports/rules/kinds/conformance.ts';
import { changesBody, type ChangeInReport } from '../../../../src/reports/rules/kinds/changes.ts';
import type { JobInReport } from '../../../../src/reports/rules/kinds/jobs.ts';
import { rotationsBody } from '../../../../src/reports/rules/kinds/rotations.ts';
import { reportDocument } from '../../../../src/reports/rules/report-document.ts';
import {
  REPORT_KINDS,
  REPORT_LANGUAGES,
  type ReportKind,
  type ReportLanguage,
} from '../../../../src/reports/rules/report-kind.ts';
import { wordsIn } from '../../../../src/reports/rules/words/words.ts';
import type { Presence } from '../../../../src/votes/rules/vote-state.ts';
import type { PresenceChange } from '../../../../src/votes/rules/stretches.ts';
import type { ClusterEvent, EventKind } from '../../../../src/votes/rules/events/event.ts';
import { event } from '../../votes/rules/accounts.ts';
import { DAY_MS, HOUR_MS, MINUTE_MS, plus, type Instant } from '../../../../src/kernel/time.ts';
import { FIXES } from '../../../../src/reports/exposure/rules/exposure.ts';
import { exposureBody, type ExposedInReport } from '../../../../src/reports/rules/kinds/exposure.ts';
import { summaryBody } from '../../../../src/reports/rules/kinds/summary.ts';
import { guestExposure } from './guests.ts';
import { DECEMBER, NOVEMBER, pastOf, PERIOD, type Past } from './past.ts';

export { DECEMBER, NOVEMBER, PERIOD };
export const LONG_NAME = 'production-hyperviseurs-bâtiment-île-de-france-étage-08-baie';

const at = (days: number, ms = 0): Instant => plus(NOVEMBER, days * DAY_MS + ms);

const CUSTOMERS = ['Hôpital Saint-Éloi', 'Crédit Agricole d’Évry', 'Müller & Söhne GmbH', LONG_NAME];
export const CLUSTERS = [
  'pve-paris-01',
  'pve-paris-02',
  'pve-lyon-01',
  'pve-nîmes-01',
  'db-cœur',
  'db-réplique',
  'edge-2',
  'edge-10',
  LONG_NAME,
  'Ελλάδα-01',
  'кластер-02',
  'backup',
];

type Change = readonly [days: number, presence: Presence];
/** What happened to the votes in November, by the index of the cluster. */
const STORIES: Readonly<Record<number, readonly Change[]>> = {
  1: [
    [6.1, 'degraded'],
    [6.35, 'present'],
  ],
  2: [
    [9.08, 'absent'],
    [9.13, 'present'],
    [22.5, 'unknown'],
    [22.52, 'present'],
  ],
  4: [
    [3.2, 'unknown'],
    [3.9, 'absent'],
    [5.02, 'degraded'],
    [5.3, 'present'],
  ],
  8: [
    [12, 'degraded'],
    [14.25, 'present'],
    [18.4, 'absent'],
    [18.4003, 'present'],
  ],
  9: [[26.9, 'absent']],
  11: [
    [10, 'unknown'],
    [12, 'present'],
  ],
};

const changesOf = (index: number): PresenceChange[] =>
  [[-20, 'present'] as Change, ...(STORIES[index] ?? [])].map(([days, presence], place) => ({
    id: `${index}-${place}`,
    at: at(days),
    presence,
    state:
      presence === 'present' ? 'ok' : presence === 'absent' ? 'lost' : presence === 'unknown' ? 'unknown' : 'at-risk',
  }));

/** One maintenance window for the third cluster, planned before its outage on the tenth. */
const WINDOWS = { 2: [{ from: at(9), to: at(9.1), createdAt: at(8), stopsCluster: true }] };

const EVENT_OF: Readonly<Partial<Record<Presence, EventKind>>> = {
  degraded: 'node_down',
  absent: 'no_quorum',
  unknown: 'unchecked',
};

const eventsIn = (changes: readonly PresenceChange[]): ClusterEvent[] =>
  changes.flatMap(({ at: from, presence }, place) => {
    const kind = EVENT_OF[presence];
    const node = kind === 'node_down' ? ({ nodeName: 'pve-2', cause: 'crashed', savedByVote: true } as const) : {};
    return kind ? event(kind, from, changes[place + 1]?.at ?? null, node) : [];
  });

const twelveClusters = (): Past => {
  const { past, stories } = pastOf(
    CLUSTERS.map((cluster, index) => ({
      cluster,
      customer: CUSTOMERS[index % CUSTOMERS.length] ?? '',
      deletedAt: index === 9 ? at(33.4) : null,
      changes: changesOf(index),
      events: eventsIn(changesOf(index)),
      windows: index === 2 ? WINDOWS[2] : [],
    })),
    'UTC',
  );
  const unaccounted = [{ cluster: 'pve-ancien', customer: CUSTOMERS[1] ?? '', deletedAt: at(11.3) }];
  return { past: { ...past, unaccounted, onboarded: 11 }, stories };
};

export const availabilityData = (): AvailabilityData => twelveClusters().past;

export const certificates = (): CertificateInReport[] =>
  CLUSTERS.flatMap((about, index) =>
    [1, 2].map((node): CertificateInReport => ({
      about,
      customer: CUSTOMERS[index % CUSTOMERS.length] ?? '',
      host: `10.20.${index}.${node}`,
      purpose: 'client',
      name: `CN=${about}`,
      serial: `4f${'3a9c'.repeat(7)}${index}${node}`,
      origin: index === 5 ? 'stock' : 'ours',
      state: index === 5 ? 'found' : index === 6 ? 'revoked' : 'installed',
      key: index % 2 ? 'EC prime256v1' : 'RSA 2048',
      notBefore: at(index - 40),
      notAfter: index === 7 ? at(15) : index === 3 ? null : at(index * 12 + 35),
    })),
  );

const KINDS = ['rotate', 'onboard', 'verify', 'revoke', 'install-agent'];
const STATES = ['done', 'done', 'done', 'undone', 'running'];

export const jobs = (): JobInReport[] =>
  CLUSTERS.map((about, index) => ({
    at: at(index * 2, 3 * HOUR_MS),
    kind: KINDS[index % 5] ?? '',
    about,
    customer: CUSTOMERS[index % 4] ?? '',
    state: STATES[index % 5] ?? '',
    askedBy: index % 3 ? 'Marie-Thérèse (astreinte)' : 'Umpire',
    address: index % 3 ? '192.0.2.17' : null,
    approvedBy: index % 4 === 1 ? 'Jean-François (sécurité)' : null,
    startedAt: at(index * 2, 3 * HOUR_MS),
    endedAt: index % 5 === 4 ? null : at(index * 2, 3 * HOUR_MS + 92_000),
    finding: index % 5 === 3 ? 'node_unreachable' : null,
  }));

export const configuration = (): ChangeInReport[] =>
  [
    'customer.created',
    'cluster.registered',
    'host-key.confirmed',
    'maintenance.planned',
    'freeze.set',
    'freeze.released',
  ].map((kind, index) => ({
    at: at(index * 4, 30 * MINUTE_MS),
    kind,
    about: CLUSTERS[index * 2] ?? '',
    values: 'address: pve1.example; sshPort: 22 → 2222',
    customer: CUSTOMERS[index % 4] ?? '',
    by: 'Marie-Thérèse (astreinte)',
    tokenId: `t${index % 2}`,
    address: '2001:db8::17',
  }));

/** The third cluster has deviated since the tenth, the fifth was never checked, and the arbiter's port is open to everyone. */
export const conformance = (): ConformanceData => {
  const check = (host: string, code: FindingCode, result: CheckResult = 'met'): CheckInReport => ({
    host,
    code,
    result,
    since: at(result === 'met' ? -30 : 9.5),
    mend: result === 'failed' ? `# on ${host}, as root\n${'nft -f /etc/nftables.d/umpire.nft; '.repeat(20)}` : null,
  });
  const subjects = CLUSTERS.map((about, index): SubjectInReport => ({
    about,
    customer: CUSTOMERS[index % 4] ?? '',
    kind: 'cluster',
    ...(index === 4
      ? { state: 'unknown', checkedAt: null, checks: [] }
      : {
          state: index === 2 ? 'not-conformant' : index === 6 ? 'unknown' : 'conformant',
          checkedAt: plus(DECEMBER, -HOUR_MS),
          checks: [
            check(`10.20.${index}.1`, 'tls_in_config', index === 2 ? 'failed' : 'met'),
            check(`10.20.${index}.1`, 'clock_right', index === 6 ? 'unknown' : 'met'),
            check(`10.20.${index}.2`, 'tls_in_config'),
          ],
        }),
  }));
  const arbiter: SubjectInReport = {
    about: 'arbitre-01',
    customer: '',
    kind: 'arbiter',
    state: 'not-conformant',
    checkedAt: DECEMBER,
    checks: [check('arbitre-01:5410', 'port_open_to_nodes_only', 'failed'), check('arbitre-01', 'clock_right')],
  };
  const deviation = { about: CLUSTERS[2] ?? '', customer: CUSTOMERS[2] ?? '', codes: ['tls_in_config'] };
  return {
    subjects: [...subjects, arbiter],
    deviations: [
      { ...deviation, from: at(9.5), to: null },
      { ...deviation, from: at(2), to: at(2.25), codes: ['clock_right', 'tls_in_config'] },
    ],
  };
};

export const exposed = (): ExposedInReport[] =>
  FIXES.map((fix, index) => ({
    clusterId: String(index),
    cluster: CLUSTERS[index] ?? '',
    customer: CUSTOMERS[index % CUSTOMERS.length] ?? '',
    arbiter: 'arbitre-01',
    exposure: fix === 'onboard' ? 'unprotected' : fix === 'restore-monitoring' ? 'unknown' : 'exposed',
    since: fix === 'onboard' ? null : at(20 + index),
    fix,
    nodes: [`10.20.${index}.2`],
  }));

const bodyOf = (kind: ReportKind, frame: ReportFrame): Body => {
  const words = wordsIn(frame.language);
  switch (kind) {
    case 'availability':
      return availabilityBody(availabilityData(), frame, words);
    case 'exposure':
      return exposureBody({ clusters: exposed(), ...guestExposure() }, frame, words);
    case 'summary':
      return summaryBody(
        { ...twelveClusters(), exposed: exposed(), ...guestExposure(), down: [], shortBreaks: 0 },
        frame,
        words,
      );
    case 'certificates':
      return certificatesBody(certificates(), frame, words);
    case 'rotations': {
      const rotated = jobs()
        .filter(({ kind: one }) => one === 'rotate' || one === 'revoke')
        .map((job, index) => ({ ...job, reason: index % 2 ? 'renewal_due' : null }));
      const issued = certificates().map((one, index) => ({ ...one, at: at(index / 2 - 10) }));
      return rotationsBody({ jobs: rotated, issued: issued.filter((one) => one.at >= NOVEMBER) }, frame, words);
    }
    case 'conformance':
      return conformanceBody(conformance(), frame, words);
    case 'changes':
      return changesBody({ jobs: jobs(), configuration: configuration() }, frame, words);
    case 'access': {
      const token = {
        id: '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2b',
        scopes: ['operate'],
        owner: null,
        expiresAt: null,
        createdAt: null,
        revokedAt: null,
        lastUsedAt: at(29),
        addresses: ['192.0.2.17'],
      };
      const tokens = [
        { ...token, name: 'Marie-Thérèse (astreinte)', actions: 31 },
        { ...token, name: LONG_NAME, owner: CUSTOMERS[0] ?? '', actions: 0, scopes: ['read', 'report'] },
      ];
      const sessions = CLUSTERS.map((about, index) => ({
        at: at(index * 2, 3 * HOUR_MS),
        host: `10.20.${index}.1`,
        kind: 'rotate',
        about,
        login: index % 4 ? { user: 'root', credential: `SHA256:${'aB3+/'.repeat(8)}abc` } : null,
        commands: 14 + index,
        failed: index === 3 ? 2 : 0,
        lengthMs: 41_000 + index * 900,
      }));
      return accessBody({ tokens, grants: [], refusals: new Refusals(), jobs: jobs(), sessions }, frame, words);
    }
  }
};

export const availabilityBody = (...about: Parameters<typeof availabilityOverview>) => ({
  ...availabilityOverview(...about),
  tables: [...availabilityTables(...about)],
});

const CHECKPOINT = {
  text: 'umpire/019ab2c0-5a6e-7d3f-8a41-3c6f0d2b9e17\n184332\nmV3yq2O1m8v0w0rXl3aVb1m8wP0c5lqZk6m0w2Qz1aE=\n\n— umpire/019ab2c0 Az3grlgtzPICa5OS8npVmf1Myq/5IZniMp+ZJurmRDeOoRDe4URYN7u5/Zhcyv2q1gGzGku9nTo+zyWE+xeMcTOAYQ8=\n',
  size: 184_332,
  rootHash: 'mV3yq2O1m8v0w0rXl3aVb1m8wP0c5lqZk6m0w2Qz1aE=',
};

/** A report of this kind about one month of twelve clusters. */
export const report = (
  kind: ReportKind,
  language: ReportLanguage = 'en',
  frame: Partial<ReportFrame> = {},
  body = bodyOf,
): ReportDocument => {
  const whole: ReportFrame = {
    id: '019d3c6e-5d4f-7c3a-9a55-0d6a4d3c1b2a',
    kind,
    language,
    frameworks: ['iso27001', 'soc2', 'nis2'],
    customer: null,
    issuer: 'Infogérance du Midi',
    brand: { color: '#1d5c7c', logo: null },
    period: PERIOD,
    timeZone: 'UTC',
    madeAt: plus(DECEMBER, 7 * HOUR_MS),
    checkpoint: CHECKPOINT,
    ...frame,
  };
  return reportDocument(whole, body(kind, whole), wordsIn(language));
};

export const reports = (): ReportDocument[] =>
  REPORT_KINDS.flatMap((kind) => REPORT_LANGUAGES.map((language) => report(kind, language)));
