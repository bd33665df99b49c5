import { error, type Finding } from '../../kernel/finding.ts';
import type { FindingCode } from '../../kernel/findings/catalogue.ts';

/** How `pkcs11-tool` failed. */
export interface ToolFailure {
  /** `ENOENT` if the program is missing; null if it ran. */
  readonly spawnError: string | null;
  readonly isTooSlow: boolean;
  /** Never shown in a finding, because it comes from a vendor's library. */
  readonly stderr: string;
}

/** The error name of the library (PKCS#11 2.40, 5.1.6). It is safe to show, and vendors' manuals list it. */
const RETURN_VALUE = /\bCKR_[A-Z0-9_]{2,60}\b/;
const PIN_REFUSED = /^CKR_PIN_|^CKR_USER_PIN_NOT_INITIALIZED$/;
/** The problem is the token's state, not the PIN. Retrying costs no attempt, and the same PIN may work once the token is fixed. */
const ACCEPTS_NO_PIN = ['CKR_PIN_LOCKED', 'CKR_PIN_EXPIRED', 'CKR_USER_PIN_NOT_INITIALIZED'];

/** Explains a failure of `pkcs11-tool`, and what to do. */
export const tokenFinding = ({ spawnError, isTooSlow, stderr }: ToolFailure, token: string): Finding => {
  const returnValue = RETURN_VALUE.exec(stderr)?.[0] ?? null;
  const finding = (code: FindingCode, message: string): Finding =>
    error(code, token, message, returnValue === null ? {} : { returnValue });
  if (spawnError === 'ENOENT') {
    return finding('token_tool_missing', 'The program pkcs11-tool is missing. Install the package opensc.');
  }
  if (isTooSlow) return finding('token_unreachable', 'The token did not answer in time.');
  if (returnValue !== null && PIN_REFUSED.test(returnValue)) return pinRefused(token, returnValue);
  if (/no slot with|failed to load pkcs11 module|no slots/i.test(stderr)) {
    return finding('token_unreachable', 'The token was not found. Check the device and its PKCS#11 library.');
  }
  if (/(private key|object) not found/i.test(stderr)) {
    return finding(
      'token_key_missing',
      'The token does not contain the key. It may be a different token, or the key was deleted.',
    );
  }
  return finding(
    'token_failed',
    'The token failed to execute a command. See `returnValue` and the manual of the token.',
  );
};

export const pinRefused = (token: string, returnValue: string): Finding =>
  error(
    'token_pin_refused',
    token,
    ACCEPTS_NO_PIN.includes(returnValue)
      ? 'The token does not accept any PIN now. Unlock it, or set a new PIN.'
      : 'The token refused the PIN. The service will not try again until the PIN file changes, because a token locks itself after a few wrong attempts.',
    { returnValue },
  );

/** Whether this PIN is wrong, so that the service must not send it again. */
export const isWrongPin = ({ code, params }: Finding): boolean =>
  code === 'token_pin_refused' && !ACCEPTS_NO_PIN.includes(String(params['returnValue']));

export const pinUnreadable = (token: string): Finding =>
  error('token_pin_unreadable', token, 'The PIN file (UMPIRE_PKCS11_PIN_FILE) is empty or cannot be read.');

export const keyMayLeave = (token: string): Finding => error('token_key_extractable', token);

export const otherToken = (token: string, uri: string): Finding =>
  error(
    'token_other',
    token,
    'The key is not in the configured token. Connect and configure the token that contains it.',
    { uri },
  );
