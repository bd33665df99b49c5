import type { Framework, ReportKind, ReportLanguage } from './report-kind.ts';

/** A requirement for which a kind of report can serve as evidence. */
export interface Mapping {
  readonly framework: Framework;
  readonly control: string;
  readonly name: Readonly<Record<ReportLanguage, string>>;
  /** How the report supports the requirement. It never claims to meet it. */
  readonly how: Readonly<Record<ReportLanguage, string>>;
}

export const SOURCES: Readonly<Record<Framework, { readonly name: string; readonly source: string }>> = {
  iso27001: { name: 'ISO/IEC 27001:2022', source: 'ISO/IEC 27001:2022, Annex A' },
  soc2: { name: 'SOC 2', source: 'AICPA TSP section 100, 2017 Trust Services Criteria' },
  nis2: { name: 'NIS 2', source: 'Directive (EU) 2022/2555, Article 21(2)' },
};

type Text = readonly [en: string, fr: string];

const requirement =
  (framework: Framework, control: string, name: Text) =>
  (how: Text): Mapping => ({
    framework,
    control,
    name: { en: name[0], fr: name[1] },
    how: { en: how[0], fr: how[1] },
  });

const iso = (control: string, name: Text) => requirement('iso27001', control, name);
const soc = (control: string, name: Text) => requirement('soc2', control, name);
const nis = (control: string, name: Text) => requirement('nis2', control, name);

/*
 * ISO 27001 and NIS 2 name their requirements. The criteria of SOC 2 have no names, so they are summarised. Read the original text
 * before you add a line, and claim no more than it says.
 */
const ASSETS = iso('A.5.9', [
  'Inventory of information and other associated assets',
  'Inventaire des informations et autres actifs associés',
]);
const ACCESS = iso('A.5.15', ['Access control', 'Contrôle d’accès']);
const RIGHTS = iso('A.5.18', ['Access rights', 'Droits d’accès']);
const EVIDENCE = iso('A.5.28', ['Collection of evidence', 'Collecte des preuves']);
const READINESS = iso('A.5.30', [
  'ICT readiness for business continuity',
  'Préparation des TIC pour la continuité d’activité',
]);
const PRIVILEGED = iso('A.8.2', ['Privileged access rights', 'Droits d’accès privilégiés']);
const CONFIGURATION = iso('A.8.9', ['Configuration management', 'Gestion des configurations']);
const REDUNDANCY = iso('A.8.14', [
  'Redundancy of information processing facilities',
  'Redondance des moyens de traitement de l’information',
]);
const LOGGING = iso('A.8.15', ['Logging', 'Journalisation']);
const MONITORING = iso('A.8.16', ['Monitoring activities', 'Activités de surveillance']);
const CRYPTOGRAPHY = iso('A.8.24', ['Use of cryptography', 'Utilisation de la cryptographie']);
const CHANGE = iso('A.8.32', ['Change management', 'Gestion des changements']);

const CC61 = soc('CC6.1', [
  'Logical access security over protected assets',
  'Sécurité de l’accès logique aux actifs protégés',
]);
const CC63 = soc('CC6.3', [
  'Access is authorised, changed and removed by role',
  'Accès accordés, modifiés et retirés selon les rôles',
]);
const CC67 = soc('CC6.7', [
  'Information is protected while it is transmitted',
  'Protection des informations pendant leur transmission',
]);
const CC71 = soc('CC7.1', [
  'Detection of configuration changes that bring vulnerabilities',
  'Détection des changements de configuration vulnérables',
]);
const CC72 = soc('CC7.2', [
  'System components are monitored for anomalies',
  'Surveillance des anomalies des composants',
]);
const CC73 = soc('CC7.3', ['Security events are evaluated', 'Évaluation des événements de sécurité']);
const CC81 = soc('CC8.1', [
  'Changes are authorised, tested, approved and documented',
  'Changements autorisés, testés, approuvés et documentés',
]);
const A12 = soc('A1.2', [
  'Recovery infrastructure is maintained and monitored',
  'Infrastructure de reprise maintenue et surveillée',
]);

const NIS_B = nis('21(2)(b)', ['Incident handling', 'Gestion des incidents']);
const NIS_C = nis('21(2)(c)', [
  'Business continuity, such as backup management and disaster recovery, and crisis management',
  'Continuité des activités, par exemple la gestion des sauvegardes et la reprise des activités, et gestion des crises',
]);
const NIS_E = nis('21(2)(e)', [
  'Security in network and information systems acquisition, development and maintenance',
  'Sécurité de l’acquisition, du développement et de la maintenance des réseaux et des systèmes d’information',
]);
const NIS_F = nis('21(2)(f)', [
  'Policies and procedures to assess the effectiveness of cybersecurity risk-management measures',
  'Politiques et procédures pour évaluer l’efficacité des mesures de gestion des risques en matière de cybersécurité',
]);
const NIS_H = nis('21(2)(h)', [
  'Policies and procedures regarding the use of cryptography and, where appropriate, encryption',
  'Politiques et procédures relatives à l’utilisation de la cryptographie et, le cas échéant, du chiffrement',
]);
const NIS_I = nis('21(2)(i)', [
  'Human resources security, access control policies and asset management',
  'Sécurité des ressources humaines, politiques de contrôle d’accès et gestion des actifs',
]);

const KEYS_INVENTORY: Text = [
  'Lists the certificates and keys in use and when each expires.',
  'Liste les certificats et les clés en usage, avec leurs échéances.',
];
const KEYS_ROTATION: Text = [
  'Shows how keys and certificates were replaced and revoked.',
  'Montre comment les clés et les certificats ont été remplacés et révoqués.',
];
const WHO: Text = [
  'Shows the rights of each token and what it was used for.',
  'Montre les droits de chaque jeton et l’usage qui en a été fait.',
];
const SIGNED: Text = [
  'Contains records that are signed and tied to an audit checkpoint.',
  'Contient des enregistrements signés et liés à un point de contrôle du journal d’audit.',
];
const DONE_BY_WHOM: Text = [
  'Shows what was changed, when, by whom and with what result.',
  'Montre ce qui a été changé, quand, par qui et avec quel résultat.',
];
const MEASURED: Text = [
  'Shows how long the redundant vote was present.',
  'Montre combien de temps le vote redondant a été présent.',
];
const INCIDENTS: Text = [
  'Lists the detected incidents with their times and causes.',
  'Liste les incidents détectés, avec leurs heures et leurs causes.',
];

const CHECKED: Text = [
  'Shows checks of the running configuration and when one was not met.',
  'Montre les contrôles de la configuration en vigueur et les écarts constatés.',
];

const MAP: Readonly<Record<ReportKind, readonly Mapping[]>> = {
  certificates: [
    CRYPTOGRAPHY(KEYS_INVENTORY),
    ASSETS([
      'Contains an inventory of certificates and where they are installed.',
      'Contient un inventaire des certificats et de leurs emplacements.',
    ]),
    CC61(KEYS_INVENTORY),
    CC67([
      'Lists the certificates that authenticate the encrypted connections.',
      'Liste les certificats qui authentifient les connexions chiffrées.',
    ]),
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
    ...[ACCESS(WHO), RIGHTS(WHO), PRIVILEGED(WHO), EVIDENCE(SIGNED)],
    LOGGING([
      'Lists the recorded actions of people, programs and jobs.',
      'Liste les actions consignées des personnes, des programmes et des travaux.',
    ]),
    CC61(WHO),
    CC63(WHO),
    CC72([
      'Records logins to hosts and failed commands.',
      'Recense les connexions aux hôtes et les commandes en échec.',
    ]),
    NIS_I(WHO),
  ],
  availability: [
    ...[REDUNDANCY(MEASURED), READINESS(MEASURED), MONITORING(INCIDENTS)],
    ...[CC72(INCIDENTS), CC73(INCIDENTS), A12(MEASURED)],
    NIS_B(INCIDENTS),
    NIS_C(MEASURED),
    NIS_F(['Measures how well the redundancy worked.', 'Mesure l’efficacité de la redondance.']),
  ],
  conformance: [
    ...[CONFIGURATION(CHECKED), MONITORING(CHECKED), CRYPTOGRAPHY(CHECKED)],
    ...[CC61(CHECKED), CC67(CHECKED), CC71(CHECKED)],
    ...[NIS_E(CHECKED), NIS_F(CHECKED), NIS_H(CHECKED)],
  ],
  changes: [
    ...[CHANGE(DONE_BY_WHOM), CONFIGURATION(DONE_BY_WHOM), LOGGING(DONE_BY_WHOM), EVIDENCE(SIGNED)],
    CC81(DONE_BY_WHOM),
    CC71([
      'Records every configuration change made in Umpire.',
      'Recense chaque changement de configuration effectué dans Umpire.',
    ]),
    NIS_E(DONE_BY_WHOM),
  ],
};

export const mappingsOf = (kind: ReportKind, frameworks: readonly Framework[]): readonly Mapping[] =>
  frameworks.flatMap((framework) => MAP[kind].filter((mapping) => mapping.framework === framework));
