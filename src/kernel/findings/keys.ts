import { post } from './actions.ts';
import { sharing, messageByReason, type Declarations } from './declaration.ts';

interface KeyUse {
  readonly keyId: string;
  /** How many secrets are sealed with it. */
  readonly sealed: number;
}

const cannotBeOpened = (why: string): string => `A stored secret cannot be opened. ${why}`;

interface TokenAnswer {
  /** The error name of the PKCS#11 library, if it gave one. */
  readonly returnValue?: string;
}

export const KEYS = {
  ...sharing(
    {
      remedy:
        "The PKCS#11 token with the CA's key does not answer or failed. As Umpire's user, test it with `pkcs11-tool --list-slots` and its module, then retry the job.",
      see: ['how-to/certificates.md#keep-ca-keys-in-a-hardware-token'],
    },
    {
      token_unreachable: {
        message: (_subject: string, { reason }: TokenAnswer & { reason: 'too-slow' | 'not-found' }) =>
          reason === 'too-slow'
            ? 'The token did not answer in time.'
            : 'The token was not found. Check the device and its PKCS#11 library.',
      },
      token_failed: {
        message: (_subject: string, _params: TokenAnswer) =>
          'The token failed to execute a command. See `returnValue` and the manual of the token.',
      },
    },
  ),
  ...sharing(
    {
      remedy:
        'Put the right PIN into `UMPIRE_PKCS11_PIN_FILE`, readable by Umpire. With `CKR_PIN_LOCKED`, unlock the token first.',
    },
    {
      token_pin_refused: {
        message: (_subject: string, { acceptsNoPin }: { returnValue: string; acceptsNoPin: boolean }) =>
          acceptsNoPin
            ? 'The token does not accept any PIN now. Unlock it, or set a new PIN.'
            : 'The token refused the PIN. Umpire will not try again until the PIN file changes, because a token locks itself after a few wrong attempts.',
      },
      token_pin_unreadable: { message: () => 'The PIN file (UMPIRE_PKCS11_PIN_FILE) is empty or cannot be read.' },
    },
  ),
  ...sharing(
    {
      remedy:
        "The configured token does not hold the CA's key, or the key was deleted there. Restore the token from its backup.",
    },
    {
      token_key_missing: {
        message: (_subject: string, { reason }: TokenAnswer & { reason: 'other-key' | 'no-key' }) =>
          reason === 'other-key'
            ? 'The token contains a different key with this id.'
            : 'The token does not contain the key. It may be a different token, or the key was deleted.',
      },
      token_other: {
        message: (_subject: string, _params: { uri: string }) =>
          'The key is not in the configured token. Connect and configure the token that contains it.',
      },
    },
  ),
  token_not_configured: {
    message: (_subject: string, _params: { uri: string }) =>
      "The CA's key is in a PKCS#11 token, but no token is configured. Set UMPIRE_PKCS11_MODULE and the related variables.",
    remedy: "The CA's key is in a token: set `UMPIRE_PKCS11_MODULE`, `_TOKEN` and `_PIN_FILE`.",
  },
  token_tool_missing: {
    message: (_subject: string, _params: TokenAnswer) =>
      'The program pkcs11-tool is missing. Install the package opensc.',
    remedy: "Run `apt install opensc` on Umpire's server.",
  },
  token_key_extractable: {
    message: () =>
      'The token created a key that can be extracted, so Umpire does not use it. Check the settings of the token.',
    remedy:
      'The token creates keys that can be read out, so no CA is created in it. Look for a setting that forbids that.',
  },
  ...sharing(
    { remedy: "The CA's key does not work. Check the key-encryption key and the log." },
    {
      signer_failed: {
        message: (_subject: string, { detail }: { serial: string; detail: string }) =>
          `The certificate could not be issued. ${detail}`,
      },
      signing_key_unreadable: { message: () => 'The signing key is not a private key in PEM.' },
    },
  ),
  ...sharing(
    {
      remedy:
        'A stored secret cannot be decrypted: the key file is another one, or the row was changed. Restore `kek` and the database from the same time.',
    },
    {
      seal_key_unknown: {
        message: (_subject: string, _params: { id: string }) =>
          cannotBeOpened('It was sealed with a key that is missing from the key file.'),
      },
      seal_unreadable: {
        message: (_subject: string, _params: { id: string }) => cannotBeOpened('It is not a sealed text.'),
      },
      seal_broken: {
        message: (_subject: string, { id }: { id?: string } = {}) =>
          id === undefined
            ? 'The private key of the SSH credential cannot be decrypted.'
            : cannotBeOpened('The sealed text was changed, or belongs to another row.'),
      },
    },
  ),
  invalid_kek: {
    message: (_subject: string, flaw: { reason: 'length' } | { reason: 'count'; max: number }) =>
      flaw.reason === 'length'
        ? 'The key-encryption key must be 32 bytes in base64, 44 characters.'
        : `There must be 1 to ${flaw.max} key-encryption keys, one per line.`,
    remedy: 'Correct the key file: it must have 1 to 8 lines, each with 32 bytes in base64 (44 characters).',
  },
  kek_still_needed: {
    message: (_subject: string, { keyId, sealed }: KeyUse) =>
      `Keep key ${keyId} in the key file: ${sealed} secrets still need it.`,
    remedy:
      'Some secrets are encrypted with an older key from the file. Keep it, and run `umpire api POST sealing/rekey`.',
    action: post('sealing/rekey'),
  },
  kek_forgotten: {
    message: (_subject: string, { keyId, sealed }: KeyUse) =>
      `Put key ${keyId} back into the key file: ${sealed} secrets still need it.`,
    remedy:
      'A key that is still needed is missing from the file. Put it back before you restart Umpire, then run `umpire api POST sealing/rekey`.',
  },
  kek_missing: {
    message: (_subject: string, { keyId, sealed }: KeyUse) =>
      `Key ${keyId} is missing, so ${sealed} secrets cannot be decrypted. Restore it to the key file.`,
    remedy:
      'Some secrets are encrypted with a key that is not available. Look for it in copies of the key file, and add it as another line.',
  },
  ssh_key_encrypted: {
    message: () => 'The private key has a passphrase. Remove it with `ssh-keygen -p -N ""`.',
    remedy: 'Send the private key without a passphrase: `ssh-keygen -p -N ""`, on a copy.',
  },
  ssh_key_public: {
    message: () => 'This is the public key. Send the private key, or have Umpire generate one.',
    remedy: 'That is the public key. Give the private one, or let Umpire generate one.',
  },
  ...sharing(
    {
      remedy:
        "Send the whole private key, in OpenSSH's format or PEM. `puttygen -O private-openssh` converts a key of PuTTY.",
    },
    {
      ssh_key_unreadable: {
        message: messageByReason({
          putty:
            'This key is in PuTTY’s format. Convert it with `puttygen FILE -O private-openssh -o NEW`, or in PuTTYgen with Conversions, Export OpenSSH key.',
          incomplete:
            'This is not a complete private key in OpenSSH’s format or PEM. Send the whole file, with its BEGIN and END lines.',
        }),
      },
      ssh_key_inconsistent: { message: () => 'The public and private parts of the key do not match.' },
    },
  ),
  ssh_key_too_weak: {
    message: () => 'Use Ed25519, ECDSA, or RSA of at least 2048 bits.',
    remedy: 'Use Ed25519, ECDSA, or RSA of at least 2048 bits.',
  },
} satisfies Declarations;
