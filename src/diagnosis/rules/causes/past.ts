import type { Causes } from './declaration.ts';

/** What the nodes have told afterwards. `detail` is the name of the cluster, if the incident has several. */
export const PAST = {
  had_no_quorum: {
    gracePeriod: 'none',
    what: ({ subject, detail, span }) => ({
      en: `${detail ? subject : 'The cluster'} had no quorum for ${span}.`,
      de: `${detail ? subject : 'Der Cluster'} hatte ${span} lang kein Quorum.`,
      fr: `${detail ? subject : 'Le cluster'} est resté sans quorum pendant ${span}.`,
    }),
    next: () => ({
      en: 'Check that all guests are running again. The history of the cluster shows the reason, as far as it is known.',
      de: 'Prüfen Sie, ob alle Gäste wieder laufen. Der Verlauf des Clusters zeigt den Grund, soweit er bekannt ist.',
      fr: 'Vérifiez que tous les invités tournent de nouveau. L’historique du cluster en montre la raison, si elle est connue.',
    }),
  },
  /** `detail` has the nodes that are back. */
  power_failed: {
    gracePeriod: 'none',
    what: ({ hosts, isPlural, detail }) => ({
      en: `${isPlural || detail.includes(',') ? 'All' : 'Both'} nodes lost power. ${detail} ${detail.includes(',') ? 'are' : 'is'} back; ${hosts} ${isPlural ? 'are' : 'is'} still down.`,
      de: `Bei allen Knoten ist der Strom ausgefallen. Wieder da: ${detail}. Noch ausgefallen: ${hosts}.`,
      fr: `Tous les nœuds ont perdu leur alimentation. De retour : ${detail}. Encore en panne : ${hosts}.`,
    }),
    next: ({ hosts }) => ({
      en: `Check the power of ${hosts}.`,
      de: `Prüfen Sie den Strom von ${hosts}.`,
      fr: `Vérifiez l’alimentation de ${hosts}.`,
    }),
  },
  node_had_crashed: {
    gracePeriod: 'none',
    what: ({ hosts, span }) => ({
      en: `${hosts} was down for ${span} after a crash or a reset.`,
      de: `${hosts} war nach einem Absturz oder Reset ${span} lang ausgefallen.`,
      fr: `${hosts} a été hors service pendant ${span} après un plantage ou une réinitialisation.`,
    }),
    next: ({ hosts }) => ({
      en: `Check that the guests of ${hosts} are running again. Then look for the reason at the end of the journal of its previous boot.`,
      de: `Prüfen Sie, ob die Gäste von ${hosts} wieder laufen. Suchen Sie dann den Grund am Ende des Journals vor dem letzten Start.`,
      fr: `Vérifiez que les invités de ${hosts} tournent de nouveau. Cherchez ensuite la raison à la fin du journal du démarrage précédent.`,
    }),
  },
} satisfies Causes;
