import type { Finding } from '../../kernel/finding.ts';

/** Clients that may not be at the arbiter, or that cannot be told apart from such clients. */
const UNAUTHORISED_CODES: readonly string[] = [
  'unexpected_client',
  'client_of_unknown_cluster',
  'client_from_elsewhere',
  'client_appears_twice',
  'client_duplicated',
  'client_not_verified',
  'cluster_name_collision',
  'cluster_listed_twice',
];

const isUnauthorised = ({ code, params }: Finding): boolean =>
  code === 'client_at_new_address' ? params['isConfirmed'] !== true : UNAUTHORISED_CODES.includes(code);

/** Without `info` findings, which explain why a client is not a stranger. */
export const unauthorisedClientsIn = (findings: readonly Finding[]): readonly Finding[] =>
  findings.filter((finding) => finding.severity !== 'info' && isUnauthorised(finding));
