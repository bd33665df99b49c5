import type { Causes } from './declaration.ts';

/** The culprits are the first few guests, and `detail` is the number of all. */
export const GUESTS = {
  guest_unprotected: {
    gracePeriod: 'none',
    what: ({ subject, hosts, isPlural, detail }) => ({
      en: isPlural
        ? `${subject} has ${detail} guests that are no longer protected, including ${hosts}.`
        : `${subject} has a guest that is no longer protected: ${hosts}.`,
      de: isPlural
        ? `${subject} hat ${detail} Gäste, die nicht mehr geschützt sind, darunter ${hosts}.`
        : `${subject} hat einen Gast, der nicht mehr geschützt ist: ${hosts}.`,
      fr: isPlural
        ? `${subject} a ${detail} invités qui ne sont plus protégés, dont ${hosts}.`
        : `${subject} a un invité qui n’est plus protégé : ${hosts}.`,
    }),
    next: () => ({
      en: 'Look up the reason and its fix.',
      de: 'Sehen Sie den Grund und die Abhilfe nach.',
      fr: 'Consultez la raison et son remède.',
    }),
  },
  guest_down: {
    gracePeriod: 'none',
    what: ({ subject, hosts, isPlural, detail }) => ({
      en: isPlural
        ? `${subject} has ${detail} guests that HA has not restarted, including ${hosts}.`
        : `${subject} has a guest that HA has not restarted: ${hosts}.`,
      de: isPlural
        ? `${subject} hat ${detail} Gäste, die HA nicht neu gestartet hat, darunter ${hosts}.`
        : `${subject} hat einen Gast, den HA nicht neu gestartet hat: ${hosts}.`,
      fr: isPlural
        ? `${subject} a ${detail} invités que la HA n’a pas redémarrés, dont ${hosts}.`
        : `${subject} a un invité que la HA n’a pas redémarré : ${hosts}.`,
    }),
    next: () => ({
      en: 'Look up the likely reason.',
      de: 'Sehen Sie den wahrscheinlichen Grund nach.',
      fr: 'Consultez la raison probable.',
    }),
  },
} satisfies Causes;
