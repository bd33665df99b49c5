import type { StoredCheck } from './judge.ts';

/** What a customer may see of a check of the qnetd that serves it. */
interface Visibility {
  /** Whether it is also visible if the process serves other customers. Only for checks that do not depend on who they are. */
  readonly whenShared: boolean;
  /** The visible parts of its evidence. Lists of clients, certificates and addresses may contain those of other customers. */
  readonly evidence: readonly string[];
}

/** By code. All other checks are visible only to the MSP. */
const VISIBLE: Readonly<Record<string, Visibility>> = {
  tls_demanded: { whenShared: true, evidence: ['pid', 'arguments', 'statusTool'] },
  client_certificates_demanded: { whenShared: true, evidence: ['pid', 'arguments', 'statusTool'] },
  process_unprivileged: { whenShared: true, evidence: ['pid', 'userIds', 'effectiveCapabilities'] },
  trust_restorable: { whenShared: true, evidence: ['pid', 'nss', 'NSS_DISABLE_PKIX_VERIFY'] },
  clients_verified: { whenShared: false, evidence: ['clients'] },
  clients_known: { whenShared: false, evidence: ['clients'] },
  database_ours: { whenShared: true, evidence: ['database'] },
  no_stock_certificate: { whenShared: true, evidence: ['database'] },
  server_certificate_valid: { whenShared: true, evidence: ['database', 'origin', 'ends', 'revoked'] },
  revocations_in_force: { whenShared: false, evidence: ['revoked', 'accepted'] },
  room_left: { whenShared: false, evidence: ['clients', 'most'] },
  runs_steadily: { whenShared: true, evidence: ['restarts'] },
  qnetd_starts_at_boot: { whenShared: true, evidence: ['unit', 'obstacles'] },
  split_decided: { whenShared: true, evidence: ['testedAt'] },
  standby_ready: { whenShared: true, evidence: ['testedAt'] },
  port_open_to_nodes_only: { whenShared: false, evidence: ['port', 'expected', 'shutOut', 'names'] },
  firewall_addresses_fixed: { whenShared: false, evidence: ['port', 'translated'] },
  redirect_loaded: { whenShared: false, evidence: ['port', 'lacksSources'] },
};

/** Why a result is unknown. The message of a finding is left out, because it may quote the output of a tool. */
const WHY_UNKNOWN = ['why', 'finding'];

/** The checks of an arbiter that concern a cluster served by this qnetd. */
export const checksOfQnetd = (
  checks: readonly StoredCheck[],
  { name, isShared }: { readonly name: string; readonly isShared: boolean },
): readonly StoredCheck[] =>
  checks.filter(({ code, subject }) => subject === name && VISIBLE[code] && (!isShared || VISIBLE[code].whenShared));

/** Removes what a customer must not see. Only the MSP can fix its arbiter, so there are no instructions either. */
export const forCustomer = (check: StoredCheck): StoredCheck => {
  const visible = new Set([...WHY_UNKNOWN, ...(VISIBLE[check.code]?.evidence ?? [])]);
  const evidence = Object.fromEntries(Object.entries(check.evidence).filter(([name]) => visible.has(name)));
  return { ...check, evidence, mend: null, action: null };
};
