import type { SafetyPromise } from './promise.ts';

export const FILES: readonly SafetyPromise[] = [
  {
    never:
      '**Change anything in `corosync.conf` except `quorum.device`, `two_node`, `expected_votes` and `config_version`**. The one exception is a node that you declare dead. Comments stay as they are, byte for byte. `src/corosync/conf/difference.ts` checks the text that is about to be written.',
    invariants: [13],
    proofs: [
      ['unit/corosync/conf/difference.spec.ts', 'misses no byte: any change outside these is found'],
      [
        'unit/corosync/conf/edit.spec.ts',
        'gives back the file byte for byte after adding one, through a journal and a file',
      ],
      ['e2e/safeguards.spec.ts', 'has changed only the device, two_node and config_version'],
    ],
    more: [
      ['e2e/reconcile.spec.ts', 'is adopted with its stock device'],
      ['e2e/changed-sites.spec.ts', 'gets its device back into a template’s file'],
    ],
    mutations: [
      {
        what: 'ignores changes of white space',
        file: 'src/corosync/conf/difference.ts',
        from: 'kept[index] !== found[index]',
        to: 'kept[index]?.trim() !== found[index]?.trim()',
      },
    ],
  },
  {
    never:
      '**Overwrite an edit that somebody made by hand**. Umpire replaces the file only if it still has the bytes that the change was planned from (`src/corosync/scripts/swap-config.sh`). On Proxmox VE it holds the same lock as `pvecm` meanwhile.',
    invariants: [12],
    proofs: [
      ['unit/corosync/scripts/refusals.spec.ts', 'swap-config.sh'],
      ['features/changes/undo.spec.ts', 'keeps a manual edit that was made'],
      ['e2e/safeguards.spec.ts', 'keeps an edit that is made just before it replaces corosync.conf'],
    ],
    more: [['e2e/restore.spec.ts', 'keep a manual edit']],
    mutations: [
      {
        what: 'expects whatever is in the file',
        file: 'src/corosync/scripts/swap-config.sh',
        from: 'expected=$2\n',
        to: 'expected=$(sha256sum <"$path" | cut -c -64)\n',
      },
      {
        what: 'does not compare once more before the swap',
        file: 'src/corosync/scripts/swap-config.sh',
        from: 'sum_of "$path"\n[ "$sum" = "$expected" ] || { rm',
        to: 'sum=$expected\n[ "$sum" = "$expected" ] || { rm',
      },
    ],
  },
  {
    never:
      '**Leave traces after an undo**, except for a higher `config_version`, and [what a hand-over installs](../explanation/safety.md#the-hand-over).',
    invariants: [9],
    proofs: [
      ['e2e/tour.spec.ts', 'stops an onboarding at a freeze, and undoes it when asked'],
      ['features/changes/undo.spec.ts', 'ends undone with the reason, and with every file byte for byte as it was'],
    ],
    more: [
      ['e2e/onboarding.spec.ts', 'exactly as it was except for config_version, if %s fails'],
      ['e2e/onboarding.spec.ts', 'leaves nothing on the arbiter'],
      ['e2e/onboarding.spec.ts', 'puts the device back if an off-boarding fails'],
      ['e2e/onboarding.spec.ts', 'leaves a cluster where it was if its move fails'],
      ['e2e/onboarding.spec.ts', 'as it was before its onboarding'],
      ['e2e/rotation.spec.ts', 'that fails'],
      ['e2e/bare-hosts.spec.ts', 'removes the packages'],
      ['e2e/real-files.spec.ts', 'onboards and off-boards'],
      ['e2e/proxmox-leftovers.spec.ts', 'is removed by the undo'],
    ],
    mutations: [
      {
        what: 'leaves the packages that the job installed',
        file: 'src/changes/steps/install-packages.ts',
        from: 'SCRIPTS.removePackages',
        to: 'SCRIPTS.forgetPackages',
      },
    ],
  },
];
