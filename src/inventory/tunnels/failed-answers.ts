import type { Finding } from '../../kernel/finding.ts';
import type { ListenerAnswer } from '../../platform/tunnel/listener/messages.ts';

/** The exit codes of a reusable command, as in `scripts/enrol.sh`. */
export const TRY_AGAIN = 75;
export const REFUSED = 77;
const UNSUITABLE = 78;

const KEY_REFUSED = [
  "If a configuration tool manages root's authorized_keys, let it keep Umpire's line.",
  'To add that again, your provider runs "umpire invite --cluster", or the command that "umpire status" shows.',
];

/** It gives only the code of any other failure, because the message may name a jump host. */
export const lockedOut = (hostname: string, { code }: Finding): ListenerAnswer =>
  code === 'ssh_authentication_failed'
    ? { ok: false, text: [`${hostname} refuses Umpire's SSH key.`, ...KEY_REFUSED].join('\n'), exitCode: UNSUITABLE }
    : { ok: false, text: `Umpire cannot log in to ${hostname} (${code}). Is sshd running?`, exitCode: TRY_AGAIN };
