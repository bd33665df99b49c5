import type { Declarations } from './declaration.ts';

const see = ['how-to/add-clusters.md#the-fleet-as-a-file'];

export const FLEET_FILE = {
  fleet_entry_refused: {
    message: (subject: string, { detail, earlier }: { detail: string; earlier?: string; cause?: string }) =>
      `${earlier ? `${earlier} and ` : ''}${subject}: ${detail}`,
    status: 400,
    remedy: 'Nothing was changed. Correct this entry of the fleet file, and apply the file again.',
    see,
  },
  fleet_changed: {
    message: (_subject: string, { what }: { what: string }) =>
      `The ${what} now needs a change that was not in the plan.`,
    status: 409,
    remedy: 'Somebody has changed a record since the plan was shown. Apply the file again, and review the new plan.',
    see,
  },
  fleet_change_failed: {
    message: (_subject: string, { what }: { what: string }) => `Failed: ${what}. The changes before it were made.`,
    remedy: 'Fix what the other findings say, and apply the file again. It continues there.',
    see,
  },
  fleet_key_generated: {
    message: (subject: string, { user, publicKey }: { credentialId: string; user: string; publicKey: string }) =>
      `Add this line to ~/.ssh/authorized_keys of ${user} on the hosts of "${subject}":\n${publicKey}`,
    remedy: 'Umpire has generated an SSH key. Install it on the hosts, or Umpire cannot log in there.',
  },
  fleet_secret_hidden: {
    message: (subject: string, _params: { webhookId: string }) => `The signing secret of "${subject}" is not shown.`,
    remedy: 'Only a receiver that checks signatures needs the secret. Rotate it to get one.',
  },
  fleet_window_over: {
    message: (subject: string) => `The ${subject} is over, and is left out.`,
    remedy: 'Correct its times, or remove it from the fleet file.',
  },
} satisfies Declarations;
