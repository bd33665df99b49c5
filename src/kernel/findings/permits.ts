import type { Declarations } from './declaration.ts';

export const PERMITS = {
  permit_invalid: {
    refusal: ({ flaw }: { flaw: string }) => `This permit ${flaw}.`,
    status: 422,
    remedy: 'Sign with `umpire window` or `umpire restrict --sign`, in the version that the server runs.',
  },
  permit_clock_differs: {
    refusal: ({ issued, now }: { issued: string; now: string }) =>
      `This permit was issued at ${issued}, but Umpire's time is ${now}.`,
    status: 422,
    remedy: 'Correct the clock of your machine or of the server, and sign again.',
  },
  permit_superseded: {
    refusal: () => 'The nodes would refuse this permit, because a later one was stored or closed.',
    remedy: 'Sign again.',
  },
  permit_not_signed: {
    refusal: () => 'This permit has no valid signature of a signer.',
    status: 422,
    remedy: 'Sign with one of the keys that `umpire restrict` lists, or add yours with `umpire restrict --add-signer`.',
  },
  signer_exists: {
    refusal: ({ name }: { name: string }) => `This key is already that of the signer "${name}".`,
    remedy: '`umpire restrict` lists the signers.',
  },
  signer_key_refused: {
    refusal: ({ flaw }: { flaw: string }) => `This key ${flaw}.`,
    status: 422,
    remedy: 'Give the public half of a personal key that Umpire does not have. `ssh-keygen -t ed25519` creates one.',
  },
  signer_in_use: {
    refusal: ({ name }: { name: string }) =>
      `"${name}" has signed the allow-list. Without that signature, restricted nodes could not be watched.`,
    remedy: 'Have another signer run `umpire restrict --sign` first.',
  },
  ssh_keygen_failed: {
    refusal: ({ reason }: { reason: string }) => `Umpire needs ssh-keygen for signers and permits: ${reason}`,
    status: 503,
    remedy: 'Install openssh-client on the server.',
  },
  job_in_window: {
    message: (subject: string, { jobId }: { jobId: string }) =>
      `The ${subject} job was running in the access window. It pauses until the next one is opened: "umpire watch ${jobId}".`,
    remedy:
      'Open an access window again to let the job end. Meanwhile, the nodes revert an unconfirmed corosync.conf, and arm HA.',
  },
  window_refused: {
    message: (subject: string, { reason }: { reason: string }) =>
      `${subject} refuses the open access window: ${reason}.`,
    remedy:
      'Ask the owner of the node to delete `/etc/umpire-gate/no-windows`, if it is there. Otherwise check the node’s clock. If it does not know your key, `umpire conformance --now` prints the command with which root adds it.',
    see: ['how-to/restrict.md#if-the-only-key-is-lost'],
  },
  window_still_open: {
    message: (subject: string) => `${subject} has run a script in the access window that was closed.`,
    remedy:
      'On the node, run `touch /etc/umpire-gate/no-windows`. Then check its clock, its free disk space, and that Umpire’s line in authorized_keys names the gate.',
  },
} satisfies Declarations;
