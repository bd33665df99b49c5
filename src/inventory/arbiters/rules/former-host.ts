/** How to log in to a host that is no longer on record. */
export interface SshAccess {
  readonly address: string;
  readonly sshPort: number;
  readonly via: string | null;
  readonly credentialId: string;
  readonly confirmedKey: string;
}

/** A machine that runs, or may run, a qnetd. */
export interface Machine {
  /** As nodes have it in corosync.conf. */
  readonly address: string;
  /** The fingerprint of its SSH host key, if known. */
  readonly hostKey: string | null;
}

/** A host that ran an instance before its present one. It has the same CA, so it could still vote. */
export interface FormerHost extends Machine {
  /**
   * `left`: the instance went to another address. `taken-over`: another machine has its address now. `returning`: it is the instance's host
   * again, and clusters that never left it still need its running qnetd.
   */
  readonly kind: 'left' | 'taken-over' | 'returning';
  /** The certificate that it serves with. */
  readonly certificateId: string | null;
  /** The CAs whose clients it accepts. */
  readonly caIds: readonly string[];
  /** Where it is stopped before its successor starts; missing if a person has confirmed that it is off. */
  readonly stopAt?: SshAccess;
}

export interface HostedInstance {
  readonly serverCertificateId: string | null;
  readonly formerHosts: readonly FormerHost[];
}

export const isSameMachine = (one: Machine, other: Machine): boolean =>
  one.address === other.address || (one.hostKey !== null && one.hostKey === other.hostKey);

/** Whether the instance's host was replaced, and the new one does not serve yet. */
export const awaitsNewHost = ({ serverCertificateId, formerHosts }: HostedInstance): boolean =>
  serverCertificateId !== null &&
  formerHosts.some(({ kind, certificateId }) => kind !== 'returning' && certificateId === serverCertificateId);

/** One machine takes the place of another. */
export interface HostReplacement {
  readonly old: Machine & Pick<FormerHost, 'stopAt'>;
  readonly newAddress: string;
  /** Whether the new host is the machine that had this address before, and still has its instances. */
  readonly isReturn: boolean;
}

export interface ReplacementFacts {
  readonly caIds: readonly string[];
  /** Whether a cluster was left behind at the new address. */
  readonly isNeededThere: boolean;
}

/** @returns the former hosts afterwards; `added` is null if the replaced host never served, so that no cluster can depend on it */
export const afterReplacement = (
  instance: HostedInstance,
  { old, newAddress, isReturn }: HostReplacement,
  { caIds, isNeededThere }: ReplacementFacts,
): { readonly formerHosts: FormerHost[]; readonly added: FormerHost | null } => {
  const { serverCertificateId, formerHosts } = instance;
  const serving = awaitsNewHost(instance)
    ? formerHosts.find(({ kind }) => kind === 'returning')
    : { certificateId: serverCertificateId, caIds };
  const kind = old.address === newAddress ? 'taken-over' : 'left';
  const added: FormerHost | null = serving
    ? { ...old, kind, certificateId: serving.certificateId, caIds: serving.caIds }
    : null;
  const earlier = formerHosts.flatMap((host): FormerHost[] => {
    if (host.kind === 'taken-over') return [host];
    if (host.kind === 'returning' || (added?.kind === 'left' && host.address === added.address)) return [];
    if (host.address !== newAddress) return [host];
    if (isReturn && host.certificateId === serverCertificateId) return [];
    return [isNeededThere ? { ...host, kind: isReturn ? 'returning' : 'taken-over' } : host];
  });
  return { formerHosts: added ? [...earlier, added] : earlier, added };
};
