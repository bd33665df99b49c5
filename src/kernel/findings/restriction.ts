import { command, commandInParams, onCluster, onClusterWith } from './actions.ts';
import { sharing, messageByReason, quoteScript, fromScript, type Declarations, type Caused } from './declaration.ts';

interface InFile {
  readonly file: string;
}

const hasCommand = (host: string, said: string): string => `${quoteScript(host, said)} The gate cannot be added to it.`;

/** Restricting the nodes of a cluster, and lifting that. */
export const RESTRICTION = {
  ...sharing(
    { remedy: 'Run `umpire restrict --sign`, with your own SSH key.', action: command('restrict', '--sign') },
    {
      signers_missing: {
        message: () => 'There is no signer, so nobody could open an access window on restricted nodes.',
      },
      routine_not_signed: {
        message: () => 'No signer has signed the allow-list of this version, so the nodes could not be watched.',
      },
    },
  ),
  signer_dropped: {
    message: (subject: string, { signer, key }: { signer: string; key: string }) =>
      `The nodes of ${subject} have dropped the signer "${signer}" (${key}), who is still on Umpire's list. This job would give that signer access again.`,
    remedy:
      'If the signer was removed, remove them again with `umpire restrict --remove-signer`. If they should have access, have root add their key on one of the nodes.',
    see: ['how-to/restrict.md#if-the-only-key-is-lost'],
  },
  key_supplied: {
    message: (subject: string) =>
      `Umpire logs in to ${subject} with a key that you supplied. You may use it for other things, so Umpire does not restrict it.`,
    remedy:
      'Replace it by a key of Umpire’s own with `umpire api POST ssh-credentials/ID/rotation`, and wait until that has ended.',
    see: ['how-to/certificates.md#replace-an-ssh-key'],
  },
  key_shared: {
    message: (subject: string) =>
      `${subject} is also registered as a jump host, an arbiter or a node of another cluster, with the same key. That would stop working.`,
    remedy: 'Give the other record a credential of its own, with another user.',
  },
  key_has_command: {
    message: (subject: string, { file }: InFile) =>
      hasCommand(subject, `the line of Umpire's key in ${file} has a command of its own`),
    script: hasCommand,
    remedy: 'Remove `command=` from that line of `authorized_keys`. sshd allows only one command for a key.',
  },
  key_line_unknown: {
    message: messageByReason({
      unread: (subject: string) => `The keys or the settings of sshd on ${subject} could not be read.`,
      'not-in-file': (subject: string, { user }: { user: string }) =>
        `Umpire’s key is in no authorized_keys file of ${user} on ${subject}, so sshd gets it from elsewhere.`,
    }),
    remedy:
      "Check that `sshd -T` works on the node. Put Umpire's key into `authorized_keys`, and remove it wherever else sshd gets keys.",
  },
  sshd_bypasses_gate: {
    message: (subject: string, { settings }: { settings: readonly string[] }) =>
      `On ${subject}, these settings of sshd let a restricted key do more than the gate allows: ${settings.join(', ')}.`,
    remedy:
      "For Umpire's user, set `PermitTunnel no` and `ForceCommand none`, and limit `AcceptEnv` to `LANG LC_*`. Then reload sshd.",
  },
  gate_of_other_installation: {
    message: (subject: string, { installation }: { installation: string }) =>
      `${subject} has the gate of another installation of Umpire (${installation}), and a key still uses it.`,
    remedy: "Lift the restriction in that installation, or delete its key from the node's `authorized_keys`.",
  },
  other_key_opens_shell: {
    message: (subject: string, { file, fingerprint }: InFile & { fingerprint: string }) =>
      `Umpire holds another key that ${subject} accepts without the gate: ${fingerprint} in ${file}.`,
    remedy: 'Delete that key on the node, or its credential in Umpire. Until then, the restriction protects nothing.',
  },
  gate_test_failed: fromScript(
    'The gate needs `logger` and OpenSSH 8.1 or newer, and a user other than root needs `NOPASSWD: ALL`. If the permit was refused, run `umpire restrict --sign`.',
  ),
  ...sharing(
    { remedy: 'Check free space and mounts on that node, and run the same command again.' },
    { gate_not_installed: { script: quoteScript }, gate_not_removed: { script: quoteScript } },
  ),
  ...sharing(
    {
      remedy:
        'sshd does not use the line that Umpire has changed. Look for `ForceCommand`, `AuthorizedKeysCommand` and `AuthorizedKeysFile` in its configuration, also behind a `Match`.',
    },
    {
      restriction_not_proven: {
        message: (subject: string) => `A new login to ${subject} does not go through the gate.`,
      },
      restriction_not_lifted: {
        message: (subject: string) => `A new login to ${subject} still goes through the gate.`,
      },
    },
  ),
  restriction_unchanged: {
    message: (subject: string, { isRestricted }: { isRestricted: boolean }) =>
      isRestricted
        ? `"${subject}" is restricted already, with the present gate and signers.`
        : `"${subject}" is not restricted.`,
    remedy: 'There is nothing to do.',
  },
  restriction_left_on_node: {
    message: (subject: string, { detail, isKeyLifted }: Caused & { isKeyLifted: boolean }) =>
      `${isKeyLifted ? `The files of the gate may stay on ${subject}` : `${subject} may stay restricted, and so the cluster counts as restricted`}. ${detail}`,
    remedy:
      "Run `umpire restrict --lift` again when the node answers. If its gate is missing, first delete `command=` from the line of Umpire's key in its `authorized_keys`.",
    action: onClusterWith('restrict', '--lift', 'lift'),
  },
  node_not_restricted: {
    message: (subject: string) => `The cluster is restricted, but Umpire’s key opens a shell on ${subject}.`,
    remedy: 'Run `umpire restrict` for the cluster after this job, while the access window is open.',
    action: onCluster('restrict'),
  },
  gate_left_on_node: {
    message: (subject: string, { detail }: Caused & { command?: string }) =>
      `The files of the gate may still be on ${subject}. ${detail}`,
    remedy: "They do nothing without Umpire's key. Delete them on the node once no key needs the gate.",
    action: commandInParams,
  },
} satisfies Declarations;
