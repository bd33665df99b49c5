import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import type { Restrictions, Signer } from '../../../client/umpire.ts';
import { ambiguous, EXIT, notFound, Stop, wrongUsage } from '../exit.ts';
import type { Session } from '../session.ts';
import { counted, oneLine } from '../terminal/text.ts';
import { isNoKey, noKey, parsePublicKey, requireFile, signerLine } from './choose-key.ts';
import { clusterNames, signRoutine } from './sign-permit.ts';

export const addSigner = async (session: Session, file: string, given: string | undefined): Promise<void> => {
  requireFile(file);
  // Checked here, so that a private key is never sent.
  const key = parsePublicKey(readFileSync(file, 'utf8'));
  if (!key) throw wrongUsage(`${file} is not one public SSH key. Its name usually ends with .pub.`);
  const name = given ?? (key.comment || basename(file, '.pub'));
  await session.confirm(`Let "${oneLine(name)}" sign for all restricted nodes, with the key ${key.fingerprint}?`);
  await session.umpire.restrictions.addSigner({ name, publicKey: key.publicKey });
  session.terminal.say(`Added the signer "${oneLine(name)}".`);
};

const signerCalled = ({ signers }: Restrictions, text: string): Signer => {
  const [signer, another] = signers.filter(({ name, fingerprint }) => [name, fingerprint].includes(text));
  if (another) throw ambiguous(`Several signers are called "${text}". Give the fingerprint.`);
  if (!signer) throw notFound(`No signer is called "${text}". "umpire restrict" lists them.`);
  return signer;
};

/** If that signer has signed the allow-list, the person who runs the command signs it first. */
export const removeSigner = async (session: Session, text: string, keyFile: string | undefined): Promise<void> => {
  const { umpire, terminal } = session;
  const state = await umpire.restrictions.get();
  const signer = signerCalled(state, text);
  const name = oneLine(signer.name);
  const others = state.signers.filter((one) => one !== signer);
  const knowsOther = (known: readonly string[]): boolean => others.some((one) => known.includes(one.fingerprint));
  const lockedOut = state.clusters.filter(({ signers }) => !knowsOther(signers ?? []));
  if (others.length === 0 && lockedOut.length > 0)
    throw new Stop(EXIT.no, 'last_signer', `"${name}" is the only signer. Add another first.`);
  if (lockedOut.length > 0)
    terminal.say(`warning: No other signer is known to ${counted(lockedOut.length, 'cluster')}: ${clusterNames(lockedOut)}
  Unless root has added one on their nodes, nobody can open an access window there. While you have this key, run: umpire restrict --update`);
  await session.confirm(`Remove the signer "${name}", with the key ${oneLine(signer.fingerprint)}?`);
  if (state.clusters.length > 0 && state.routine?.signerFingerprint === signer.fingerprint)
    await signRoutine(session, { ...state, signers: others }, keyFile).catch((thrown: unknown) => {
      if (!isNoKey(thrown)) throw thrown;
      throw noKey([
        `"${name}" has signed the allow-list. One of the others has to run "umpire restrict --sign" first:`,
        ...others.map(signerLine),
      ]);
    });
  await umpire.restrictions.removeSigner(signer);
  terminal.say(`Removed the signer "${name}".`);
};
