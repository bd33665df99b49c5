/** For each task, the one command that is taught, and the others that belong to it. */
export type Tasks = Readonly<Record<string, readonly string[]>>;

/** The headings and the order of `umpire help all`, and of the reference. */
export const TASKS: Readonly<Record<string, Tasks>> = {
  'See what is going on': {
    status: ['alerts', 'clusters', 'customers', 'arbiters', 'check'],
    open: [],
    vote: ['verify', 'wait', 'conformance'],
    history: [],
    'what-if': ['guests', 'restart-safe'],
  },
  'Be on call': {
    notify: ['rule'],
    take: ['ticket', 'mute', 'resolve'],
    maintenance: [],
  },
  'Add, repair and remove clusters': {
    onboard: ['import', 'apply', 'export'],
    invite: ['invitations', 'tunnels'],
    reconcile: ['start-device', 'move', 'keys', 'agent'],
    restrict: ['window'],
    remove: ['offboard', 'forget', 'retire', 'erase'],
  },
  'Look after arbiters and certificates': {
    add: ['rename', 'jump-hosts', 'prepare', 'vote-address'],
    firewall: ['redirect'],
    'test-arbiter': ['test-standby', 'proofs'],
    rebuild: ['promote'],
    certificates: ['rotate', 'revoke'],
  },
  'Follow and steer jobs': {
    jobs: ['watch', 'log', 'stop', 'retry', 'undo', 'abandon'],
    campaign: [],
    approvals: ['approve', 'reject'],
    freeze: ['unfreeze'],
  },
  Report: {
    report: ['schedules', 'status-page'],
    audit: [],
  },
  'Run Umpire': {
    install: ['serve', 'set', 'tls', 'uninstall'],
    backup: ['restore', 'lost-key'],
    'take-over': [],
  },
  'Sign in, and more': {
    login: ['context', 'whoami', 'logout'],
    colleagues: ['tokens'],
    api: [],
    help: ['completion'],
  },
};
