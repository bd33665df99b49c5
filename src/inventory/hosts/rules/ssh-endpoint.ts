/** Where SSH reaches a host. Customers share addresses, and so do hosts behind one router, so only all three fields tell hosts apart. */
export interface SshEndpoint {
  readonly address: string;
  readonly sshPort: number;
  readonly via?: string | null;
}

export const endpointKey = ({ address, sshPort, via }: SshEndpoint): string =>
  `${via ?? ''} ${address.toLowerCase()} ${sshPort}`;

export const isSameEndpoint = (one: SshEndpoint, other: SshEndpoint): boolean =>
  endpointKey(one) === endpointKey(other);
