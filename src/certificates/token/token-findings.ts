import { error, type Finding } from '../../kernel/finding.ts';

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
  const params = returnValue === null ? {} : { returnValue };
  if (spawnError === 'ENOENT') return error('token_tool_missing', token, params);
  if (isTooSlow) return error('token_unreachable', token, { ...params, reason: 'too-slow' });
  if (returnValue !== null && PIN_REFUSED.test(returnValue)) return pinRefused(token, returnValue);
  if (/no slot with|failed to load pkcs11 module|no slots/i.test(stderr))
    return error('token_unreachable', token, { ...params, reason: 'not-found' });
  if (/(private key|object) not found/i.test(stderr))
    return error('token_key_missing', token, { ...params, reason: 'no-key' });
  return error('token_failed', token, params);
};

export const pinRefused = (token: string, returnValue: string): Finding =>
  error('token_pin_refused', token, { returnValue, acceptsNoPin: ACCEPTS_NO_PIN.includes(returnValue) });

/** Whether this PIN is wrong, so that the service must not send it again. */
export const isWrongPin = ({ code, params }: Finding): boolean =>
  code === 'token_pin_refused' && !ACCEPTS_NO_PIN.includes(String(params['returnValue']));

export const pinUnreadable = (token: string): Finding => error('token_pin_unreadable', token);

export const keyMayLeave = (token: string): Finding => error('token_key_extractable', token);

export const otherToken = (token: string, uri: string): Finding => error('token_other', token, { uri });
