import type { HostReplacement, Machine } from './former-host.ts';

/** A qnetd at which nodes of a cluster may still ask for their vote, besides the one on its record. */
export interface Dependency extends Machine {
  readonly id: string;
  /**
   * `left-behind`: the instance has another host, and the cluster has not followed yet. `unfinished-move`: a job was given up between two
   * instances. `taken-over`: the host must never vote again, and not all nodes refuse its certificates yet.
   */
  readonly kind: 'left-behind' | 'unfinished-move' | 'taken-over';
  readonly instanceId: string;
  readonly unit: string;
  /** The certificate that the qnetd serves with, if it is on a former host. */
  readonly certificateId: string | null;
}

/** Whether that qnetd has to keep running for the cluster. */
export const isNeeded = ({ kind }: Dependency): boolean => kind !== 'taken-over';

export const isLeftBehind = (dependency: Dependency, instanceId: string): boolean =>
  dependency.kind === 'left-behind' && dependency.instanceId === instanceId;

/** A cluster that was left behind at the address of the instance's new host has nowhere to follow. */
export const withNewHost = (
  dependencies: readonly Dependency[],
  instanceId: string,
  { newAddress, isReturn }: HostReplacement,
): Dependency[] =>
  dependencies.flatMap((dependency): Dependency[] => {
    if (!isLeftBehind(dependency, instanceId) || dependency.address !== newAddress) return [dependency];
    return isReturn ? [] : [{ ...dependency, kind: 'taken-over' }];
  });
