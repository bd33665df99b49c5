/** Where SSH reaches a host. Customers share addresses, and so do hosts behind one router, so only all three fields tell hosts apart. */
export interface Place {
  readonly address: string;
  readonly sshPort: number;
  readonly via?: string | null;
}

export const placeKey = ({ address, sshPort, via }: Place): string =>
  `${via ?? ''} ${address.toLowerCase()} ${sshPort}`;

export const isSamePlace = (one: Place, other: Place): boolean => placeKey(one) === placeKey(other);
