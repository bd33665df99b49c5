import type { Framework, ReportKind } from './report-kind.ts';
import type { FrameworkText as Text } from './words/frameworks.ts';

/** A requirement for which a kind of report can serve as evidence. */
export interface Mapping {
  readonly framework: Framework;
  readonly control: string;
  readonly name: Text;
  /** How the report supports the requirement. It never claims to meet it. */
  readonly how: Text;
}

export const SOURCES: Readonly<Record<Framework, { readonly name: string; readonly source: string }>> = {
  iso27001: { name: 'ISO/IEC 27001:2022', source: 'ISO/IEC 27001:2022, Annex A' },
  soc2: { name: 'SOC 2', source: 'AICPA TSP section 100, 2017 Trust Services Criteria' },
  nis2: { name: 'NIS 2', source: 'Directive (EU) 2022/2555, Article 21(2)' },
};

const requirementOf =
  (framework: Framework) =>
  (control: string, name: Text) =>
  (how: Text): Mapping => ({ framework, control, name, how });

const iso = requirementOf('iso27001');
const soc = requirementOf('soc2');
const nis = requirementOf('nis2');

/*
 * ISO 27001 and NIS 2 name their requirements. The criteria of SOC 2 have no names, so they are summarised. Read the original text
 * before you add a line, and claim no more than it says.
 */
const ASSETS = iso('A.5.9', 'Inventory of information and other associated assets');
const ACCESS = iso('A.5.15', 'Access control');
const RIGHTS = iso('A.5.18', 'Access rights');
const EVIDENCE = iso('A.5.28', 'Collection of evidence');
const READINESS = iso('A.5.30', 'ICT readiness for business continuity');
const PRIVILEGED = iso('A.8.2', 'Privileged access rights');
const CONFIGURATION = iso('A.8.9', 'Configuration management');
const REDUNDANCY = iso('A.8.14', 'Redundancy of information processing facilities');
const LOGGING = iso('A.8.15', 'Logging');
const MONITORING = iso('A.8.16', 'Monitoring activities');
const CRYPTOGRAPHY = iso('A.8.24', 'Use of cryptography');
const CHANGE = iso('A.8.32', 'Change management');

const CC61 = soc('CC6.1', 'Logical access security over protected assets');
const CC63 = soc('CC6.3', 'Access is authorised, changed and removed by role');
const CC67 = soc('CC6.7', 'Information is protected while it is transmitted');
const CC71 = soc('CC7.1', 'Detection of configuration changes that bring vulnerabilities');
const CC72 = soc('CC7.2', 'System components are monitored for anomalies');
const CC73 = soc('CC7.3', 'Security events are evaluated');
const CC81 = soc('CC8.1', 'Changes are authorised, tested, approved and documented');
const A12 = soc('A1.2', 'Recovery infrastructure is maintained and monitored');

const NIS_B = nis('21(2)(b)', 'Incident handling');
const NIS_C = nis(
  '21(2)(c)',
  'Business continuity, such as backup management and disaster recovery, and crisis management',
);
const NIS_E = nis('21(2)(e)', 'Security in network and information systems acquisition, development and maintenance');
const NIS_F = nis(
  '21(2)(f)',
  'Policies and procedures to assess the effectiveness of cybersecurity risk-management measures',
);
const NIS_H = nis(
  '21(2)(h)',
  'Policies and procedures regarding the use of cryptography and, where appropriate, encryption',
);
const NIS_I = nis('21(2)(i)', 'Human resources security, access control policies and asset management');

const KEYS_INVENTORY: Text = 'Lists the certificates and keys in use and when each expires.';
const KEYS_ROTATION: Text = 'Shows how keys and certificates were replaced and revoked.';
const WHO: Text = 'Shows the rights of each token and what it was used for.';
const SIGNED: Text = 'Contains records that are signed and tied to an audit checkpoint.';
const DONE_BY_WHOM: Text = 'Shows what was changed, when, by whom and with what result.';
const MEASURED: Text = 'Shows how long the redundant vote was present.';
const INCIDENTS: Text = 'Lists the detected incidents with their times and causes.';

const CHECKED: Text = 'Shows checks of the running configuration and when one was not met.';

const GAPS: Text = 'Shows where the redundancy is missing now.';

const MAP: Readonly<Record<ReportKind, readonly Mapping[]>> = {
  certificates: [
    CRYPTOGRAPHY(KEYS_INVENTORY),
    ASSETS('Contains an inventory of certificates and where they are installed.'),
    CC61(KEYS_INVENTORY),
    CC67('Lists the certificates that authenticate the encrypted connections.'),
    NIS_H(KEYS_INVENTORY),
  ],
  rotations: [
    CRYPTOGRAPHY(KEYS_ROTATION),
    CHANGE(DONE_BY_WHOM),
    CC61(KEYS_ROTATION),
    CC81(DONE_BY_WHOM),
    NIS_H(KEYS_ROTATION),
  ],
  access: [
    ACCESS(WHO),
    RIGHTS(WHO),
    PRIVILEGED(WHO),
    EVIDENCE(SIGNED),
    LOGGING('Lists the recorded actions of people, programs and jobs.'),
    CC61(WHO),
    CC63(WHO),
    CC72('Records logins to hosts and failed commands.'),
    NIS_I(WHO),
  ],
  availability: [
    REDUNDANCY(MEASURED),
    READINESS(MEASURED),
    MONITORING(INCIDENTS),
    CC72(INCIDENTS),
    CC73(INCIDENTS),
    A12(MEASURED),
    NIS_B(INCIDENTS),
    NIS_C(MEASURED),
    NIS_F('Measures how well the redundancy worked.'),
  ],
  conformance: [
    CONFIGURATION(CHECKED),
    MONITORING(CHECKED),
    CRYPTOGRAPHY(CHECKED),
    CC61(CHECKED),
    CC67(CHECKED),
    CC71(CHECKED),
    NIS_E(CHECKED),
    NIS_F(CHECKED),
    NIS_H(CHECKED),
  ],
  changes: [
    CHANGE(DONE_BY_WHOM),
    CONFIGURATION(DONE_BY_WHOM),
    LOGGING(DONE_BY_WHOM),
    EVIDENCE(SIGNED),
    CC81(DONE_BY_WHOM),
    CC71('Records every configuration change made in Umpire.'),
    NIS_E(DONE_BY_WHOM),
  ],
  exposure: [REDUNDANCY(GAPS), READINESS(GAPS), A12(GAPS), NIS_C(GAPS)],
  summary: [],
};

export const mappingsOf = (kind: ReportKind, frameworks: readonly Framework[]): readonly Mapping[] =>
  frameworks.flatMap((framework) => MAP[kind].filter((mapping) => mapping.framework === framework));
