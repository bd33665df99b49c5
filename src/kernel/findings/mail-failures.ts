/** What went wrong and what to do, because `umpire notify` and the log of a delivery show only this sentence. */
const UNREACHED = {
  name: (server: string) => `The name of the mail server ${server} does not resolve. Correct its URL.`,
  refused: (server: string) => `Nothing listens at ${server}. Start the mail server, or correct the port in its URL.`,
  unreachable: (server: string) =>
    `The mail server ${server} cannot be reached. Check its URL and the firewall; many hosting providers block port 25.`,
  'no-greeting': (server: string) =>
    `The mail server ${server} accepts the connection, but does not greet. If this port expects TLS from the start, use smtps:// in its URL.`,
  'not-tls': (server: string) =>
    `The mail server ${server} does not speak TLS from the start. Use smtp:// instead of smtps:// in its URL.`,
  'no-starttls': (server: string) =>
    `The mail server ${server} refuses STARTTLS, so nothing was sent. Switch TLS on there, or use its port for smtps://.`,
  handshake: (server: string) =>
    `The TLS handshake with the mail server ${server} failed. Check that it supports TLS 1.2 or newer, and look in its log.`,
  'certificate-untrusted': (server: string) =>
    `The certificate of the mail server ${server} is self-signed, or from a CA that Umpire does not trust. Give the server a public certificate with its whole chain, or trust that certificate or CA with "sudo umpire notify --ca-file FILE". In a container, set NODE_EXTRA_CA_CERTS.`,
  'certificate-name': (server: string) =>
    `The certificate of the mail server ${server} is for another name. Put a name from the certificate into its URL.`,
  'certificate-dates': (server: string) =>
    `The certificate of the mail server ${server} has expired, or is not valid yet. Renew it, or correct the clock of Umpire's server.`,
  'turned-away': (server: string) =>
    `The server at ${server} does not accept mail from Umpire. Check the port in its URL, and which clients it admits.`,
  timeout: (server: string) => `The mail server ${server} stopped answering. Check its load and its log.`,
  broken: (server: string) => `The connection to the mail server ${server} broke. Look in its log.`,
  token: (server: string) =>
    `Umpire got no token to log in to ${server}. Check the three UMPIRE_SMTP_OAUTH settings, and whether the secret has expired.`,
};

export type MailFailure = keyof typeof UNREACHED;

export interface MailUnreached {
  readonly reason: MailFailure;
  /** `host:port` */
  readonly server: string;
  /** The error's code, or the answer of the token endpoint. */
  readonly cause: string;
}

export const mailUnreached = ({ reason, server, cause }: MailUnreached): string =>
  `${UNREACHED[reason](server)} (${cause})`;

/** RFC 4954, 6. The answer of the server explains any other status. */
const LOGIN_ADVICE: Readonly<Record<number, string>> = {
  530: ' It requires a login or TLS: put a user into its URL, with "sudo umpire notify --smtp URL". In a container, set UMPIRE_SMTP_URL and UMPIRE_SMTP_PASSWORD_FILE.',
  535: " It refused the login: correct the user and the password, or the application's permissions.",
};

const USE_OAUTH =
  ' It no longer accepts passwords. Register an application, and set UMPIRE_SMTP_OAUTH_URL, UMPIRE_SMTP_OAUTH_CLIENT_ID and UMPIRE_SMTP_OAUTH_SECRET_FILE: /manual/how-to/alerts#send-mail';

export interface MailRefused {
  readonly status: number;
  readonly needsOauth?: true;
}

export const mailRefused = ({ status, needsOauth }: MailRefused): string =>
  `The mail server answered ${status}.${needsOauth ? USE_OAUTH : (LOGIN_ADVICE[status] ?? '')}`;
