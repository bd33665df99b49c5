import { post } from './actions.ts';
import { each, type Declarations } from './declaration.ts';

export const KEYS = {
  ...each(['token_unreachable', 'token_failed'], {
    remedy: "The PKCS#11 token with the CA's key does not answer or failed. Test it by hand. Then retry the job.",
    see: ['certificates.md#ca-keys-in-a-token-pkcs11'],
  }),
  ...each(['token_pin_refused', 'token_pin_unreadable'], {
    remedy:
      'Put the right PIN into `UMPIRE_PKCS11_PIN_FILE`, readable by the service. With `CKR_PIN_LOCKED`, unlock the token first.',
  }),
  ...each(['token_key_missing', 'token_other'], {
    remedy:
      "The configured token does not hold the CA's key, or the key was deleted there. Restore the token from its backup.",
  }),
  token_not_configured: {
    message: (_subject: string, _params: { uri: string }) =>
      "The CA's key is in a PKCS#11 token, but no token is configured. Set UMPIRE_PKCS11_MODULE and the related variables.",
    remedy: "The CA's key is in a token: set `UMPIRE_PKCS11_MODULE`, `_TOKEN` and `_PIN_FILE`.",
  },
  token_tool_missing: { remedy: '`apt install opensc`.' },
  token_key_extractable: {
    message: () =>
      'The token created a key that can be extracted, so the service does not use it. Check the settings of the token.',
    remedy:
      'The token creates keys that can be read out, so no CA is created in it. Look for a setting that forbids that.',
  },
  ...each(['signer_failed', 'signing_key_unreadable'], {
    remedy: "The CA's key does not work. Check the key-encryption key and the log.",
  }),
  ...each(['seal_key_unknown', 'seal_unreadable', 'seal_broken'], {
    remedy:
      'A stored secret cannot be decrypted: the key file is another one, or the row was changed. Restore `kek` and the database from the same time.',
  }),
  invalid_kek: {
    remedy: 'Each line of the key file must hold 32 bytes in base64 (44 characters); there are 1 to 8 of them.',
  },
  kek_still_needed: {
    remedy:
      'Some secrets are encrypted with an older key from the file. Keep it, and run `umpire api POST sealing/rekey`.',
    action: post('sealing/rekey'),
  },
  kek_forgotten: {
    remedy:
      'A key that is still needed is missing from the file. Put it back before you restart the service, then run `umpire api POST sealing/rekey`.',
  },
  kek_missing: {
    remedy:
      'Some secrets are encrypted with a key that is not available. Look for it in copies of the key file, and add it as another line.',
  },
  ssh_key_encrypted: { remedy: 'Send the private key without a passphrase: `ssh-keygen -p -N ""`, on a copy.' },
  ssh_key_public: { remedy: 'That is the public key. Give the private one, or let Umpire generate one.' },
  ...each(['ssh_key_unreadable', 'ssh_key_inconsistent'], {
    remedy:
      "Send the whole private key, in OpenSSH's format or PEM. `puttygen -O private-openssh` converts a key of PuTTY.",
  }),
  ssh_key_too_weak: { remedy: 'Use Ed25519, ECDSA, or RSA of at least 2048 bits.' },
} satisfies Declarations;
