import type { Causes } from './declaration.ts';

/** What the nodes have told afterwards. `detail` is the name of the cluster, if the incident has several. */
export const PAST = {
  had_no_quorum: {
    gracePeriod: 'none',
    en: ({ subject, detail, span }) => ({
      what: `${detail ? subject : 'The cluster'} had no quorum for ${span}.`,
      next: 'Check that all guests are running again. The history of the cluster shows the reason, as far as it is known.',
    }),
    de: ({ subject, detail, span }) => ({
      what: `${detail ? subject : 'Der Cluster'} hatte ${span} lang kein Quorum.`,
      next: 'Prüfen Sie, ob alle Gäste wieder laufen. Der Verlauf des Clusters zeigt den Grund, soweit er bekannt ist.',
    }),
    fr: ({ subject, detail, span }) => ({
      what: `${detail ? subject : 'Le cluster'} est resté sans quorum pendant ${span}.`,
      next: 'Vérifiez que tous les invités tournent de nouveau. L’historique du cluster en montre la raison, si elle est connue.',
    }),
  },
  /** `detail` has the nodes that are back. */
  power_failed: {
    gracePeriod: 'none',
    en: ({ hosts, isPlural, detail }) => ({
      what: `${isPlural || detail.includes(',') ? 'All' : 'Both'} nodes lost power. ${detail} ${detail.includes(',') ? 'are' : 'is'} back; ${hosts} ${isPlural ? 'are' : 'is'} still down.`,
      next: `Check the power of ${hosts}.`,
    }),
    de: ({ hosts, detail }) => ({
      what: `Bei allen Knoten ist der Strom ausgefallen. Wieder da: ${detail}. Noch ausgefallen: ${hosts}.`,
      next: `Prüfen Sie den Strom von ${hosts}.`,
    }),
    fr: ({ hosts, detail }) => ({
      what: `Tous les nœuds ont perdu leur alimentation. De retour : ${detail}. Encore en panne : ${hosts}.`,
      next: `Vérifiez l’alimentation de ${hosts}.`,
    }),
  },
  node_had_crashed: {
    gracePeriod: 'none',
    en: ({ hosts, span }) => ({
      what: `${hosts} was down for ${span} after a crash or a reset.`,
      next: `Check that the guests of ${hosts} are running again. Then look for the reason at the end of the journal of its previous boot.`,
    }),
    de: ({ hosts, span }) => ({
      what: `${hosts} war nach einem Absturz oder Reset ${span} lang ausgefallen.`,
      next: `Prüfen Sie, ob die Gäste von ${hosts} wieder laufen. Suchen Sie dann den Grund am Ende des Journals vor dem letzten Start.`,
    }),
    fr: ({ hosts, span }) => ({
      what: `${hosts} a été hors service pendant ${span} après un plantage ou une réinitialisation.`,
      next: `Vérifiez que les invités de ${hosts} tournent de nouveau. Cherchez ensuite la raison à la fin du journal du démarrage précédent.`,
    }),
  },
} satisfies Causes;
