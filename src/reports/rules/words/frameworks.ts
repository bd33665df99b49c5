import type { ReportLanguage } from '../report-kind.ts';

/** The names of requirements, and how reports support them, by their English text. */
const TEXTS = {
  'Inventory of information and other associated assets': {
    fr: 'Inventaire des informations et autres actifs associés',
    de: 'Inventar der Informationen und anderen damit verbundenen Werte',
  },
  'Access control': { fr: 'Contrôle d’accès', de: 'Zugangssteuerung' },
  'Access rights': { fr: 'Droits d’accès', de: 'Zugangsrechte' },
  'Collection of evidence': { fr: 'Collecte des preuves', de: 'Sammeln von Beweismaterial' },
  'ICT readiness for business continuity': {
    fr: 'Préparation des TIC pour la continuité d’activité',
    de: 'IKT-Bereitschaft für Business-Continuity',
  },
  'Privileged access rights': { fr: 'Droits d’accès privilégiés', de: 'Privilegierte Zugangsrechte' },
  'Configuration management': { fr: 'Gestion des configurations', de: 'Konfigurationsmanagement' },
  'Redundancy of information processing facilities': {
    fr: 'Redondance des moyens de traitement de l’information',
    de: 'Redundanz von informationsverarbeitenden Einrichtungen',
  },
  Logging: { fr: 'Journalisation', de: 'Protokollierung' },
  'Monitoring activities': { fr: 'Activités de surveillance', de: 'Überwachung von Aktivitäten' },
  'Use of cryptography': { fr: 'Utilisation de la cryptographie', de: 'Verwendung von Kryptographie' },
  'Change management': { fr: 'Gestion des changements', de: 'Änderungssteuerung' },
  'Logical access security over protected assets': {
    fr: 'Sécurité de l’accès logique aux actifs protégés',
    de: 'Schutz des logischen Zugriffs auf geschützte Werte',
  },
  'Access is authorised, changed and removed by role': {
    fr: 'Accès accordés, modifiés et retirés selon les rôles',
    de: 'Zugriffe werden nach Rollen genehmigt, geändert und entzogen',
  },
  'Information is protected while it is transmitted': {
    fr: 'Protection des informations pendant leur transmission',
    de: 'Informationen sind bei der Übertragung geschützt',
  },
  'Detection of configuration changes that bring vulnerabilities': {
    fr: 'Détection des changements de configuration vulnérables',
    de: 'Erkennung von Konfigurationsänderungen, die Schwachstellen schaffen',
  },
  'System components are monitored for anomalies': {
    fr: 'Surveillance des anomalies des composants',
    de: 'Systemkomponenten werden auf Anomalien überwacht',
  },
  'Security events are evaluated': {
    fr: 'Évaluation des événements de sécurité',
    de: 'Sicherheitsereignisse werden bewertet',
  },
  'Changes are authorised, tested, approved and documented': {
    fr: 'Changements autorisés, testés, approuvés et documentés',
    de: 'Änderungen werden genehmigt, getestet, freigegeben und dokumentiert',
  },
  'Recovery infrastructure is maintained and monitored': {
    fr: 'Infrastructure de reprise maintenue et surveillée',
    de: 'Die Infrastruktur zur Wiederherstellung wird gepflegt und überwacht',
  },
  'Incident handling': { fr: 'Gestion des incidents', de: 'Bewältigung von Sicherheitsvorfällen' },
  'Business continuity, such as backup management and disaster recovery, and crisis management': {
    fr: 'Continuité des activités, par exemple la gestion des sauvegardes et la reprise des activités, et gestion des crises',
    de: 'Aufrechterhaltung des Betriebs, wie Backup-Management und Wiederherstellung nach einem Notfall, und Krisenmanagement',
  },
  'Security in network and information systems acquisition, development and maintenance': {
    fr: 'Sécurité de l’acquisition, du développement et de la maintenance des réseaux et des systèmes d’information',
    de: 'Sicherheitsmaßnahmen bei Erwerb, Entwicklung und Wartung von Netz- und Informationssystemen',
  },
  'Policies and procedures to assess the effectiveness of cybersecurity risk-management measures': {
    fr: 'Politiques et procédures pour évaluer l’efficacité des mesures de gestion des risques en matière de cybersécurité',
    de: 'Konzepte und Verfahren zur Bewertung der Wirksamkeit von Risikomanagementmaßnahmen im Bereich der Cybersicherheit',
  },
  'Policies and procedures regarding the use of cryptography and, where appropriate, encryption': {
    fr: 'Politiques et procédures relatives à l’utilisation de la cryptographie et, le cas échéant, du chiffrement',
    de: 'Konzepte und Verfahren für den Einsatz von Kryptografie und gegebenenfalls Verschlüsselung',
  },
  'Human resources security, access control policies and asset management': {
    fr: 'Sécurité des ressources humaines, politiques de contrôle d’accès et gestion des actifs',
    de: 'Sicherheit des Personals, Konzepte für die Zugriffskontrolle und Management von Anlagen',
  },
  'Lists the certificates and keys in use and when each expires.': {
    fr: 'Liste les certificats et les clés en usage, avec leurs échéances.',
    de: 'Führt die verwendeten Zertifikate und Schlüssel mit ihrem Ablauf auf.',
  },
  'Shows how keys and certificates were replaced and revoked.': {
    fr: 'Montre comment les clés et les certificats ont été remplacés et révoqués.',
    de: 'Zeigt, wie Schlüssel und Zertifikate ersetzt und widerrufen wurden.',
  },
  'Shows the rights of each token and what it was used for.': {
    fr: 'Montre les droits de chaque jeton et l’usage qui en a été fait.',
    de: 'Zeigt die Rechte jedes Tokens und wofür es benutzt wurde.',
  },
  'Contains records that are signed and tied to an audit checkpoint.': {
    fr: 'Contient des enregistrements signés et liés à un point de contrôle du journal d’audit.',
    de: 'Enthält Aufzeichnungen, die signiert und an einen Prüfpunkt des Audit-Protokolls gebunden sind.',
  },
  'Shows what was changed, when, by whom and with what result.': {
    fr: 'Montre ce qui a été changé, quand, par qui et avec quel résultat.',
    de: 'Zeigt, was wann von wem mit welchem Ergebnis geändert wurde.',
  },
  'Shows how long the redundant vote was present.': {
    fr: 'Montre combien de temps la voix redondante a été présente.',
    de: 'Zeigt, wie lange die redundante Stimme vorhanden war.',
  },
  'Lists the detected incidents with their times and causes.': {
    fr: 'Liste les incidents détectés, avec leurs heures et leurs causes.',
    de: 'Führt die erkannten Störungen mit Zeiten und Ursachen auf.',
  },
  'Shows checks of the running configuration and when one was not met.': {
    fr: 'Montre les contrôles de la configuration en vigueur et les écarts constatés.',
    de: 'Zeigt Prüfungen der laufenden Konfiguration und wann eine nicht erfüllt war.',
  },
  'Contains an inventory of certificates and where they are installed.': {
    fr: 'Contient un inventaire des certificats et de leurs emplacements.',
    de: 'Enthält ein Verzeichnis der Zertifikate und ihrer Einsatzorte.',
  },
  'Lists the certificates that authenticate the encrypted connections.': {
    fr: 'Liste les certificats qui authentifient les connexions chiffrées.',
    de: 'Führt die Zertifikate auf, die die verschlüsselten Verbindungen authentifizieren.',
  },
  'Lists the recorded actions of people, programs and jobs.': {
    fr: 'Liste les actions consignées des personnes, des programmes et des tâches.',
    de: 'Führt die erfassten Aktionen von Personen, Programmen und Aufträgen auf.',
  },
  'Records logins to hosts and failed commands.': {
    fr: 'Recense les connexions aux hôtes et les commandes en échec.',
    de: 'Erfasst Anmeldungen an Hosts und fehlgeschlagene Befehle.',
  },
  'Measures how well the redundancy worked.': {
    fr: 'Mesure l’efficacité de la redondance.',
    de: 'Misst, wie gut die Redundanz gewirkt hat.',
  },
  'Records every configuration change made in Umpire.': {
    fr: 'Recense chaque changement de configuration effectué dans Umpire.',
    de: 'Erfasst jede in Umpire vorgenommene Konfigurationsänderung.',
  },
  'Shows where the redundancy is missing now.': {
    fr: 'Montre où la redondance fait actuellement défaut.',
    de: 'Zeigt, wo die Redundanz derzeit fehlt.',
  },
} as const;

export type FrameworkText = keyof typeof TEXTS;

export const frameworkText = (text: FrameworkText, language: ReportLanguage): string =>
  language === 'en' ? text : TEXTS[text][language];
