import { nullIfMissing } from '../failure.ts';
import type { JumpLogin } from '../hosts/login.ts';
import type { Session } from '../session.ts';

/** How the user's own `ssh` takes a route of the service. @returns null if the route is a tunnel, or the token may not see it */
export const jumpLoginOf = async ({ umpire }: Session, via: string): Promise<JumpLogin | null> => {
  try {
    const { address, sshPort, credentialId, hostKeyId } = await umpire.jumpHosts.get(via);
    const [{ user }, recorded, { fingerprint, publicKey }] = await Promise.all([
      umpire.credentials.get(credentialId),
      umpire.hostKeys.get(hostKeyId),
      umpire.hostKeys.scan({ address, sshPort }),
    ]);
    const isConfirmed = recorded.status === 'confirmed' && recorded.fingerprint === fingerprint;
    return { user, address, sshPort, publicKey: isConfirmed ? (publicKey ?? undefined) : undefined };
  } catch (thrown) {
    return nullIfMissing(thrown);
  }
};
