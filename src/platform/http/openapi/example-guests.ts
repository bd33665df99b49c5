const reason = { code: 'local_disk', why: 'A disk is on local storage, and is not replicated.' };
const till = { id: 101, type: 'vm', name: 'till' };
const tally = {
  verdict: 'exposed',
  headline: '0 of 1 guest would restart.',
  headlines: {
    en: '0 of 1 guest would restart.',
    de: '0 von 1 Gast würde neu starten.',
    fr: 'Invité qui redémarrerait : 0 sur 1.',
  },
  counts: { total: 1, restarting: 0, protected: 0, unknown: 0, confirmed: 0 },
};

const guests = {
  ...tally,
  problem: null,
  recoveries: [],
  warnings: [],
  guests: [
    {
      ...till,
      node: 'pve-1',
      outcome: 'stays_down',
      isProtected: false,
      isNeeded: true,
      isConfirmed: false,
      isConfirmable: false,
      reasons: [
        {
          ...reason,
          subject: 'scsi0: local-lvm',
          fix: 'Move the disk to shared storage, or to ZFS with a replication job.',
        },
      ],
      targets: [],
      copyAt: null,
      action: null,
    },
  ],
};
const recovery = { ...till, isUnderHa: true, state: 'down', restartedAt: null, copyAt: null, reason, action: null };

const fieldsOf = (schema: string, values: object): [string, unknown][] =>
  Object.entries(values).map(([field, value]) => [`${schema}.${field}`, value]);

/** Examples of the answers about guests, by `Schema.field`. */
export const GUESTS: Readonly<Record<string, unknown>> = Object.fromEntries([
  ...fieldsOf('Guests', guests),
  ...fieldsOf('GuestTally', tally),
  ...fieldsOf('ClusterGuests', tally),
  ...fieldsOf('GuestsDown', { guests: ['VM 101 (till)'] }),
  ...fieldsOf('GuestRecovery', recovery),
]);
