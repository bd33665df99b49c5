import type { Language } from '../../kernel/language.ts';
import { RESOLUTIONS } from '../../alerts/rules/notice.ts';
import type { AlertSeverity } from '../../alerts/rules/rule.ts';
import type { IncidentResolution } from './incident-state.ts';

export interface NoticeWords {
  readonly severities: Readonly<Record<AlertSeverity, string>>;
  readonly update: string;
  readonly resolved: string;
  readonly merged: string;
  readonly resolutions: Readonly<Record<IncidentResolution, string>>;
  /** These are followed by a colon and a value. */
  readonly labels: Readonly<Record<'was' | 'whatToDo' | 'run' | 'customer' | 'cluster' | 'since' | 'ticket', string>>;
  readonly colon: string;
  ended(time: string, span: string): string;
  /** @param latest if the start lies between `from` and this */
  lasted(from: string, latest: string | undefined, to: string): string;
  runOn(hosts: string): string;
  affected(clusters: number, customers: number): string;
  more(clusters: number): string;
  readonly wouldStop: string;
  readonly hasQuorumAgain: string;
  readonly guests: Readonly<Record<'restarted' | 'awaited' | 'withNode' | 'down', string>>;
}

export const NOTICE_WORDS: Readonly<Record<Language, NoticeWords>> = {
  en: {
    severities: { critical: 'critical', error: 'error', warning: 'warning', info: 'info' },
    update: 'Update',
    resolved: 'Resolved',
    merged: 'Continued in another incident',
    resolutions: { ...RESOLUTIONS, merged: 'The problem is not over. It is now part of another incident.' },
    labels: {
      was: 'It was',
      whatToDo: 'What to do',
      run: 'Run',
      customer: 'Customer',
      cluster: 'Cluster',
      since: 'Since',
      ticket: 'Ticket',
    },
    colon: ':',
    ended: (time, span) => `It ended at ${time}, after ${span}.`,
    lasted: (from, latest, to) =>
      `It began ${latest ? `between ${from} and ${latest}` : `at ${from}`}, and ended at ${to}.`,
    runOn: (hosts) => `Run as root on ${hosts}`,
    affected: (clusters, customers) =>
      `Affects ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}${customers > 1 ? ` of ${customers} customers` : ''}`,
    more: (clusters) => `and ${clusters} more`,
    wouldStop: 'would not survive another failure',
    hasQuorumAgain: 'The cluster has its quorum again.',
    guests: {
      restarted: 'Running again',
      awaited: 'Not running yet, but HA should restart them',
      withNode: 'Not running yet, and waiting for their own node',
      down: 'Not running, and not expected to restart',
    },
  },
  de: {
    severities: { critical: 'kritisch', error: 'Fehler', warning: 'Warnung', info: 'Info' },
    update: 'Änderung',
    resolved: 'Behoben',
    merged: 'In einem anderen Vorfall fortgesetzt',
    resolutions: {
      healthy: 'Das Problem ist vorbei.',
      disabled: 'Die Alarmregel wurde abgeschaltet.',
      gone: 'Umpire überwacht das nicht mehr.',
      merged: 'Das Problem ist nicht vorbei. Es gehört jetzt zu einem anderen Vorfall.',
    },
    labels: {
      was: 'Es war',
      whatToDo: 'Was zu tun ist',
      run: 'Ausführen',
      customer: 'Kunde',
      cluster: 'Cluster',
      since: 'Seit',
      ticket: 'Ticket',
    },
    colon: ':',
    ended: (time, span) => `Ende: ${time}. Dauer: ${span}.`,
    lasted: (from, latest, to) => `Beginn: ${latest ? `zwischen ${from} und ${latest}` : from}. Ende: ${to}.`,
    runOn: (hosts) => `Als root auf ${hosts} ausführen`,
    affected: (clusters, customers) => `Betrifft ${clusters} Cluster${customers > 1 ? ` von ${customers} Kunden` : ''}`,
    more: (clusters) => `und ${clusters} weitere`,
    wouldStop: 'würde einen weiteren Ausfall nicht überstehen',
    hasQuorumAgain: 'Der Cluster hat wieder Quorum.',
    guests: {
      restarted: 'Laufen wieder',
      awaited: 'Laufen noch nicht, HA sollte sie aber neu starten',
      withNode: 'Laufen noch nicht und warten auf ihren eigenen Knoten',
      down: 'Laufen nicht und starten wohl nicht von selbst',
    },
  },
  fr: {
    severities: { critical: 'critique', error: 'erreur', warning: 'avertissement', info: 'info' },
    update: 'Mise à jour',
    resolved: 'Résolu',
    merged: 'Poursuivi dans un autre incident',
    resolutions: {
      healthy: 'Le problème est terminé.',
      disabled: 'La règle d’alerte a été désactivée.',
      gone: 'Umpire ne surveille plus cela.',
      merged: 'Le problème n’est pas terminé. Il fait désormais partie d’un autre incident.',
    },
    labels: {
      was: 'C’était',
      whatToDo: 'Que faire',
      run: 'Exécutez',
      customer: 'Client',
      cluster: 'Cluster',
      since: 'Depuis',
      ticket: 'Ticket',
    },
    colon: '\u00a0:',
    ended: (time, span) => `Il a pris fin le ${time}, après ${span}.`,
    lasted: (from, latest, to) =>
      `Cela a commencé ${latest ? `entre le ${from} et le ${latest}` : `le ${from}`}, et a pris fin le ${to}.`,
    runOn: (hosts) => `Exécutez en tant que root sur ${hosts}`,
    affected: (clusters, customers) =>
      `Concerne ${clusters} ${clusters === 1 ? 'cluster' : 'clusters'}${customers > 1 ? ` de ${customers} clients` : ''}`,
    more: (clusters) => `et ${clusters} de plus`,
    wouldStop: 'ne survivrait pas à une autre panne',
    hasQuorumAgain: 'Le cluster a retrouvé son quorum.',
    guests: {
      restarted: 'Tournent de nouveau',
      awaited: 'Ne tournent pas encore, mais la HA devrait les redémarrer',
      withNode: 'Ne tournent pas encore et attendent leur propre nœud',
      down: 'Ne tournent pas et ne devraient pas redémarrer seuls',
    },
  },
};
