import type { Causes, Values } from './declaration.ts';

const sentences = (...all: readonly (string | undefined)[]): string => all.filter(Boolean).join(' ');

const stateIn = (lock: Values['lock'], byState: Readonly<Record<string, string>>): string | undefined =>
  byState[lock?.state ?? ''];

/** `alternative` is the command that breaks it. */
export const REBOOT_LOCKS = {
  lock_overdue: {
    gracePeriod: 'none',
    what: ({ subject, hosts, lock }) => ({
      en: sentences(
        `${subject} has an overdue reboot lock for ${hosts}.`,
        lock?.holder && `It belongs to ${lock.holder}.`,
        stateIn(lock, {
          draining: 'It is still draining, and waits for the guests to leave.',
          granted: 'It is granted, and waits for its owner to ask for the release.',
          returning: 'It is returning, and waits for the node and its guests.',
        }),
        lock?.awaited,
      ),
      de: sentences(
        `${subject} hat eine überfällige Neustartsperre für ${hosts}.`,
        lock?.holder && `Sie gehört ${lock.holder}.`,
        stateIn(lock, {
          draining: 'Der Knoten wird noch geleert, sie wartet also auf den Umzug der Gäste.',
          granted: 'Sie ist erteilt und wartet darauf, dass ihr Inhaber die Freigabe anfordert.',
          returning: 'Die Rückkehr hat begonnen, sie wartet also auf den Knoten und seine Gäste.',
        }),
        lock?.awaited,
      ),
      fr: sentences(
        `${subject} a un verrou de redémarrage en retard pour ${hosts}.`,
        lock?.holder && `Il appartient à ${lock.holder}.`,
        stateIn(lock, {
          draining: 'Le nœud est encore en cours de vidage, et le verrou attend le départ des invités.',
          granted: 'Il est accordé, et attend que son détenteur demande sa libération.',
          returning: 'Le retour a commencé, et le verrou attend le nœud et ses invités.',
        }),
        lock?.awaited,
      ),
    }),
    next: ({ hosts, alternative }) => ({
      en: `Let its owner finish, or fix what it waits for. As the last resort, make sure that nobody will reboot ${hosts} any more, and run "${alternative}".`,
      de: `Lassen Sie ihren Inhaber fertig werden, oder beheben Sie, worauf sie wartet. Als letztes Mittel stellen Sie sicher, dass niemand ${hosts} mehr neu startet, und führen "${alternative}" aus.`,
      fr: `Laissez son détenteur terminer, ou corrigez ce qu’il attend. En dernier recours, assurez-vous que personne ne redémarrera plus ${hosts}, et lancez "${alternative}".`,
    }),
  },
} satisfies Causes;
