import type { SafetyPromise } from './promise.ts';

export const PLANS: readonly SafetyPromise[] = [
  {
    never:
      '**Change what the plan does not name**. apt upgrades and removes no other package. Its hooks still run, but needrestart is suspended and `systemctl` ignores them (`src/corosync/scripts/apt.sh`). An NSS database that Umpire did not create is moved aside, not deleted. Only its own option answers a question about safety.',
    invariants: [53],
    proofs: [
      ['unit/corosync/scripts/packages.spec.ts', 'invariant 53'],
      ['unit/corosync/scripts/move-aside.spec.ts', 'is moved aside, never over an earlier one'],
      ['features/cli/questions.spec.ts', '(invariant 53)'],
      ['e2e/packages.spec.ts', 'lets the hooks of apt run, but restart nothing'],
    ],
    more: [['e2e/packages.spec.ts', 'upgrades no package']],
    mutations: [
      {
        what: 'lets hooks restart services',
        file: 'src/corosync/scripts/apt.sh',
        from: 'NEEDRESTART_SUSPEND=1 SYSTEMD_OFFLINE=1 apt-get',
        to: 'apt-get',
      },
      {
        what: 'lets apt upgrade a library',
        file: 'src/corosync/scripts/apt.sh',
        from: '[ -n "$effects" ] || return 0',
        to: 'return 0',
      },
      {
        what: 'deletes the CA of a stock qnetd',
        file: 'src/corosync/scripts/retire-stock-qnetd.sh',
        from: 'move_aside "$qnetd_database" "$qnetd_database"',
        to: 'rm -rf "$qnetd_database"',
      },
      {
        what: 'lets a request answer a question without its option',
        file: 'src/changes/rules/jobs/questions.ts',
        from: 'given[option] === true',
        to: 'given[option] !== false',
      },
    ],
  },
];
