/** What an identity provider may sign with. Only asymmetric ones: with HS256 the public key would be the secret, and `none` is no signature. */
export const TOKEN_ALGORITHMS = ['RS256', 'ES256', 'EdDSA', 'Ed25519'];
