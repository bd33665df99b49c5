import { EXIT, Stop, wrongUsage } from '../exit.ts';
import { authoriseLocally, localSshd, LOOPBACK } from '../hosts/local-sshd.ts';
import { Records } from '../onboarding/records.ts';
import type { Session } from '../session.ts';

const ADVICE = `Let the nodes reach TCP ports 5410 to 5909 of this server; each customer gets the next one.
If this server fails, the votes and the alerts fail together. So it needs a second one ("umpire add standby"), and an outside heartbeat:
"sudo umpire set UMPIRE_HEARTBEAT_URL" asks for the URL of a watcher (/manual/how-to/alerts#watch-umpire-itself).`;

/** Makes the machine on which both the command and the service run an arbiter. It can be repeated. */
export const addLocalArbiter = async (session: Session, voteAddress: string): Promise<void> => {
  const { umpire, terminal } = session;
  const { sshPort, fingerprints } = localSshd();
  const host = { address: LOOPBACK, sshPort };
  const { fingerprint } = await umpire.hostKeys.scan(host);
  if (fingerprint === null || !fingerprints.includes(fingerprint)) {
    const message = `Umpire does not find this machine's sshd at ${LOOPBACK}, port ${sshPort}. Both must run here, and sshd must listen on that address.`;
    throw new Stop(EXIT.no, 'ssh_unreachable', message);
  }
  const records = await Records.of(umpire);
  const present = records.arbiters.find((one) => one.address === LOOPBACK && one.sshPort === sshPort);
  if (present && present.voteAddress !== voteAddress.toLowerCase())
    throw wrongUsage(
      `This server is already the arbiter "${present.name}". To change what nodes dial, use "umpire vote-address".`,
    );
  const credential = await (present
    ? umpire.credentials.get(present.credentialId)
    : records.providerCredential(session.umpire, 'root'));
  const entry = { ...hostFields({ ...host, fingerprint }, credential), name: voteAddress, voteAddress };
  const arbiter = present ?? (await umpire.arbiters.create(entry));
  authoriseLocally(credential.publicKey);
  terminal.done(`This server is the arbiter ${arbiter.name}.\n${ADVICE}`, arbiter);
};
