import { reportBug, sharing, messageByReason, type Declarations } from './declaration.ts';

interface Order {
  readonly serial: string;
  readonly notBefore: string;
  readonly notAfter: string;
}

const discarded =
  (flaw: string) =>
  (_subject: string, _params: { serial: string }): string =>
    `The certificate does not match its order and was discarded. ${flaw}`;

export const REFUSED_KEYS = sharing(
  {
    remedy:
      "The host created a key of a kind that is not accepted. Umpire's own script creates P-256 keys. Check which `certutil` is installed there.",
  },
  {
    key_kind_refused: {
      message: () =>
        'The key is neither RSA nor ECDSA. Create it with `certutil -R`, or with `certutil -R -k ec -q nistp256`.',
    },
    curve_refused: { message: () => 'The elliptic curve is neither P-256 nor P-384.' },
    point_compressed: { message: () => 'The elliptic-curve point is compressed. It must be uncompressed.' },
    rsa_key_too_short: { message: () => 'The RSA key has fewer than 2048 bits.' },
    rsa_key_too_long: { message: () => 'The RSA key has more than 4096 bits.' },
    rsa_modulus_even: { message: () => 'The RSA modulus is even, so it cannot be the product of two large primes.' },
    rsa_exponent_refused: { message: () => 'The RSA public exponent is not an odd number from 65537 to 4294967295.' },
  },
);

export const ISSUING = {
  ...sharing(
    {
      remedy:
        "The host's certificate request is damaged. Request the job again. If it persists, check `certutil` on that host.",
    },
    {
      request_too_large: {
        message: (_subject: string, { maxBytes }: { maxBytes: number }) =>
          `The certificate request is larger than ${maxBytes} bytes.`,
      },
      request_unreadable: { message: () => 'This is not a PKCS#10 certificate request in DER or PEM.' },
      key_unreadable: {
        message: messageByReason({
          key: 'This public key cannot be read.',
          'key-of-request': "The request's public key cannot be read.",
        }),
      },
      possession_not_proven: {
        message: () => 'The request is not signed with the private key that belongs to its public key.',
      },
    },
  ),
  ...REFUSED_KEYS,
  ...sharing(reportBug('The profile does not allow a requested certificate. Nothing was signed.'), {
    order_kind_refused: {
      message: messageByReason({
        'not-a-ca': 'This is not the profile of a CA.',
        'ca-by-ca': 'A CA cannot sign another CA.',
      }),
    },
    order_name_refused: {
      message: (_subject: string, { serverName }: Order & { serverName: string }) =>
        `A server certificate must be named "${serverName}", and no other certificate can be.`,
    },
    order_validity_empty: {
      message: (_subject: string, _params: Order) => 'The certificate would expire before it becomes valid.',
    },
    order_validity_too_long: {
      message: (_subject: string, _params: Order) =>
        'The certificate would be valid for longer than its profile allows.',
    },
    order_outlives_issuer: {
      message: (_subject: string, _params: Order) => 'The certificate would be valid at a time when its CA is not.',
    },
  }),
  ...sharing(reportBug('A certificate did not pass the check after signing, and was discarded.'), {
    lint_version: { message: discarded('Its version is not 3.') },
    lint_serial: { message: discarded('Its serial number is not the recorded one.') },
    lint_signature_algorithm: { message: discarded('It is not signed with the algorithm of its CA.') },
    lint_issuer: { message: discarded('Its issuer is not the subject of its CA, byte for byte.') },
    lint_subject: { message: discarded('Its subject is not the ordered common name.') },
    lint_validity: { message: discarded('Its validity is not the recorded one.') },
    lint_public_key: { message: discarded('Its public key is not the requested one.') },
    lint_key_usage: { message: discarded('Its key usage is not critical, or differs from its profile.') },
    lint_extended_key_usage: { message: discarded('Its extended key usage differs from its profile.') },
    lint_basic_constraints: { message: discarded('Its basic constraints differ from its profile.') },
    lint_subject_key_id: { message: discarded('Its subject key identifier does not match its key.') },
    lint_authority_key_id: { message: discarded('Its authority key identifier does not match its CA.') },
    lint_other_extensions: { message: discarded('It has an extension that no profile allows.') },
  }),
} satisfies Declarations;
