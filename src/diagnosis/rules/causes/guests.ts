import type { Causes } from './declaration.ts';

/** The culprits are the first few guests, and `detail` is the number of all. */
export const GUESTS = {
  guest_unprotected: {
    gracePeriod: 'none',
    en: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} has ${detail} guests that are no longer protected, including ${hosts}.`
        : `${subject} has a guest that is no longer protected: ${hosts}.`,
      next: 'Look up the reason and its fix.',
    }),
    de: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} hat ${detail} Gäste, die nicht mehr geschützt sind, darunter ${hosts}.`
        : `${subject} hat einen Gast, der nicht mehr geschützt ist: ${hosts}.`,
      next: 'Sehen Sie den Grund und die Abhilfe nach.',
    }),
    fr: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} a ${detail} invités qui ne sont plus protégés, dont ${hosts}.`
        : `${subject} a un invité qui n’est plus protégé : ${hosts}.`,
      next: 'Consultez la raison et son remède.',
    }),
  },
  guest_down: {
    gracePeriod: 'none',
    en: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} has ${detail} guests that HA has not restarted, including ${hosts}.`
        : `${subject} has a guest that HA has not restarted: ${hosts}.`,
      next: 'Look up the likely reason.',
    }),
    de: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} hat ${detail} Gäste, die HA nicht neu gestartet hat, darunter ${hosts}.`
        : `${subject} hat einen Gast, den HA nicht neu gestartet hat: ${hosts}.`,
      next: 'Sehen Sie den wahrscheinlichen Grund nach.',
    }),
    fr: ({ subject, hosts, isPlural, detail }) => ({
      what: isPlural
        ? `${subject} a ${detail} invités que la HA n’a pas redémarrés, dont ${hosts}.`
        : `${subject} a un invité que la HA n’a pas redémarré : ${hosts}.`,
      next: 'Consultez la raison probable.',
    }),
  },
} satisfies Causes;
