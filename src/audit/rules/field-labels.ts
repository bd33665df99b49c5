import type { Language } from '../../kernel/language.ts';

export type Label = Readonly<Record<Language, string>>;

/** As the forms of the dashboard have them. */
const LABELS: Readonly<Record<string, Label>> = {
  name: { en: 'Name', de: 'Name', fr: 'Nom' },
  address: { en: 'Address', de: 'Adresse', fr: 'Adresse' },
  voteAddress: { en: 'Vote address', de: 'Adresse für die Stimme', fr: 'Adresse de vote' },
  sshPort: { en: 'SSH port', de: 'SSH-Port', fr: 'Port SSH' },
  port: { en: 'SSH port', de: 'SSH-Port', fr: 'Port SSH' },
  via: { en: 'Route', de: 'Route', fr: 'Route' },
  credentialId: { en: 'SSH key', de: 'SSH-Schlüssel', fr: 'Clé SSH' },
  user: { en: 'User', de: 'Benutzer', fr: 'Utilisateur' },
  isShared: { en: 'Shared between customers', de: 'Von Kunden gemeinsam genutzt', fr: 'Partagée entre les clients' },
  fingerprint: { en: 'Fingerprint', de: 'Fingerabdruck', fr: 'Empreinte' },
  changedTo: { en: 'New fingerprint', de: 'Neuer Fingerabdruck', fr: 'Nouvelle empreinte' },
  hostKeys: { en: 'Host keys', de: 'Hostschlüssel', fr: 'Clés d’hôte' },
  status: { en: 'State', de: 'Zustand', fr: 'État' },
  state: { en: 'State', de: 'Zustand', fr: 'État' },
  kind: { en: 'Kind', de: 'Art', fr: 'Type' },
  isolation: { en: 'qnetd', de: 'qnetd', fr: 'qnetd' },
  standbyFor: { en: 'Standby for', de: 'Standby für', fr: 'Secours de' },
  arbiterId: { en: 'Arbiter', de: 'Arbiter', fr: 'Arbitre' },
  clusterId: { en: 'Cluster', de: 'Cluster', fr: 'Cluster' },
  nodes: { en: 'Node', de: 'Knoten', fr: 'Nœud' },
  nodeId: { en: 'Number in the cluster', de: 'Nummer im Cluster', fr: 'Numéro dans le cluster' },
  invitedNodes: { en: 'Number of nodes', de: 'Anzahl der Knoten', fr: 'Nombre de nœuds' },
  algorithm: { en: 'Algorithm', de: 'Algorithmus', fr: 'Algorithme' },
  votes: { en: 'Votes', de: 'Stimmen', fr: 'Voix' },
  tags: { en: 'Tags', de: 'Tags', fr: 'Étiquettes' },
  restricted: { en: 'Restricted access', de: 'Beschränkter Zugriff', fr: 'Accès restreint' },
  waitingName: { en: 'Cluster', de: 'Cluster', fr: 'Cluster' },
  options: { en: 'Options', de: 'Optionen', fr: 'Options' },
  externalRefs: { en: 'Reference', de: 'Referenz', fr: 'Référence' },
  system: { en: 'System', de: 'System', fr: 'Système' },
  id: { en: 'Id', de: 'ID', fr: 'Identifiant' },
  requiresApproval: { en: 'Approvals', de: 'Freigaben', fr: 'Approbations' },
  notes: { en: 'Notes', de: 'Notizen', fr: 'Notes' },
  note: { en: 'Note', de: 'Notiz', fr: 'Note' },
  ticket: { en: 'Ticket', de: 'Ticket', fr: 'Ticket' },
  mutedUntil: { en: 'Muted until', de: 'Stumm bis', fr: 'En sourdine jusqu’au' },
  scopes: { en: 'May', de: 'Darf', fr: 'Peut' },
  expiresAt: { en: 'Expires', de: 'Läuft ab', fr: 'Expiration' },
  oldSecretUntil: {
    en: 'Old secret valid until',
    de: 'Altes Geheimnis gültig bis',
    fr: 'Ancien secret valable jusqu’au',
  },
  url: { en: 'URL', de: 'URL', fr: 'URL' },
  urlDigest: { en: 'URL', de: 'URL', fr: 'URL' },
  credential: { en: 'Key or token', de: 'Schlüssel oder Token', fr: 'Clé ou jeton' },
  secret: { en: 'Secret', de: 'Geheimnis', fr: 'Secret' },
  format: { en: 'Format', de: 'Format', fr: 'Format' },
  events: { en: 'Events', de: 'Ereignisse', fr: 'Événements' },
  monthlyTest: { en: 'Monthly test', de: 'Monatlicher Test', fr: 'Test mensuel' },
  language: { en: 'Language', de: 'Sprache', fr: 'Langue' },
  frameworks: { en: 'Map it to', de: 'Zuordnen zu', fr: 'Référentiels' },
  covers: { en: 'How often', de: 'Wie oft', fr: 'Fréquence' },
  cron: { en: 'Schedule (cron)', de: 'Zeitplan (Cron)', fr: 'Horaire (cron)' },
  timeZone: { en: 'Time zone', de: 'Zeitzone', fr: 'Fuseau horaire' },
  deliver: { en: 'Send it by', de: 'Senden per', fr: 'Envoyer par' },
  forEachCustomer: { en: 'One for each customer', de: 'Einer je Kunde', fr: 'Un par client' },
  durationMinutes: { en: 'Duration', de: 'Dauer', fr: 'Durée' },
  reason: { en: 'Reason', de: 'Grund', fr: 'Motif' },
  from: { en: 'From', de: 'Von', fr: 'Du' },
  to: { en: 'Until', de: 'Bis', fr: 'Au' },
  enabled: { en: 'Raise this alert', de: 'Diesen Alarm auslösen', fr: 'Déclencher cette alerte' },
  severity: { en: 'Severity', de: 'Schweregrad', fr: 'Gravité' },
  afterSeconds: { en: 'Seconds until it opens', de: 'Sekunden bis zur Auslösung', fr: 'Secondes avant l’ouverture' },
  resolveAfterSeconds: {
    en: 'Seconds until it resolves',
    de: 'Sekunden bis zur Entwarnung',
    fr: 'Secondes avant la résolution',
  },
  validityMinutes: { en: 'Lifetime', de: 'Laufzeit', fr: 'Durée de validité' },
  renewBeforeMinutes: {
    en: 'Renewal before the end',
    de: 'Erneuerung vor dem Ende',
    fr: 'Renouvellement avant la fin',
  },
};

/** They follow from another field or from the kind of event, or only Umpire uses them. */
const INTERNAL =
  /^(hasCredential|instanceId|invitationIds|origin|source|expired|suspended|keptBy|taken|nodes\.\d+\.leftovers\..*)$/;

/** A field without a label of its own, such as the option of a job, is split into its words. */
const partIn = (language: Language, part: string): string =>
  LABELS[part]?.[language] ?? part.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);

/** @returns "Node 2, SSH port" for `nodes.2.sshPort`; nothing for a field that tells a person nothing */
export const labelOf = (field: string): Label | undefined => {
  if (INTERNAL.test(field)) return undefined;
  const parts = field.replace(/^device\./, '').split('.');
  const text = (language: Language): string =>
    parts
      .map((part) => partIn(language, part))
      .join(', ')
      .replace(/, (\d+)/g, ' $1');
  return { en: text('en'), de: text('de'), fr: text('fr') };
};
