const sentences = (what: string, meaning: string, next: string) => ({ what, meaning, next });

export const DIAGNOSIS = {
  cause: 'corosync_stopped',
  reason: null,
  culprits: ['pve-2'],
  ...sentences('Corosync is not running on pve-2.', 'The cluster still has its quorum.', 'Start it.'),
  action: { command: 'systemctl start corosync corosync-qdevice', hosts: ['pve-2'], request: null },
  translations: {
    de: sentences('Corosync läuft auf pve-2 nicht.', 'Der Cluster hat noch sein Quorum.', 'Starten Sie es.'),
    fr: sentences('Corosync ne tourne pas sur pve-2.', 'Le cluster a toujours son quorum.', 'Démarrez-le.'),
  },
};
