import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { PermitDraft, Restrictions } from '../../../client/umpire.ts';
import {
  MOST_AHEAD_MS,
  PERMIT_NAMESPACE,
  permitText,
  type Permit,
  type ScriptDigest,
  type SignedPermit,
} from '../../kernel/permit.ts';
import { instant, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { VERSION } from '../../platform/version.ts';
import { EXIT, Stop } from '../exit.ts';
import { pathOf } from '../find.ts';
import type { Session } from '../session.ts';
import { counted, oneLine } from '../terminal/text.ts';
import { ownName } from '../this-machine.ts';
import { firstKey, keyLabel, notKnowing, signerKey, sshKeygen, type Clusters, type OwnKey } from './choose-key.ts';

/* A signature protects the nodes from the service, so nothing that the service says is signed unchecked or unseen. */

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;
const LOOPBACK = /^https?:\/\/(localhost|127\.[\d.]+|\[::1\])([:/]|$)/;
const MOST_NAMED = 5;

export const oddAnswer = (what: string): Stop =>
  new Stop(EXIT.no, 'odd_answer', `Nothing was signed: ${what}. The server may be in the wrong hands.`);

export const requireId = (id: string): string => {
  if (!UUID.test(id)) throw oddAnswer('the server has sent an invalid id');
  return id;
};

/** By this machine's clock. If the service could choose the time, it could have a window signed for next month. */
export const issueTime = ({ issuedAfter }: Pick<PermitDraft, 'issuedAfter'>, now = Date.now()): Instant => {
  const earliest = Date.parse(issuedAfter ?? '') + SECOND_MS;
  return instant(earliest > now && earliest <= now + MOST_AHEAD_MS ? earliest : now);
};

export const clusterNames = (clusters: Clusters): string => {
  const names = clusters.map(({ clusterName, customerName }) => pathOf({ name: clusterName ?? '', customerName }));
  return oneLine(`${names.slice(0, MOST_NAMED).join(', ')}${names.length > MOST_NAMED ? ', …' : ''}`);
};

/** What to know before signing with this key for these clusters. */
export const warningsAbout = ({ target }: Session, key: OwnKey, clusters: Clusters): string[] => {
  const refusing = notKnowing(clusters, key);
  const onServer = key.file
    ? 'warning: If this is Umpire’s server, an attacker who takes it over gets this key too. Sign on your own machine.'
    : 'warning: If this is Umpire’s server, it can use your agent while you are logged in. Your own machine is safer.';
  const unknown = `warning: Umpire has not installed this key on ${counted(refusing.length, 'restricted cluster')}: ${clusterNames(refusing)}
  Nodes ignore the signature of a key that they do not know. To install it, another signer runs: umpire restrict --update`;
  return [...(LOOPBACK.test(target.url) ? [onServer] : []), ...(refusing.length > 0 ? [unknown] : [])];
};

/** The text is in a file, so that ssh-keygen can use the terminal. */
export const signPermit = ({ terminal }: Session, key: OwnKey, permit: Permit): SignedPermit => {
  const text = permitText(permit);
  using directory = mkdtempDisposableSync(join(tmpdir(), 'umpire-'));
  const [textFile, publicFile] = [join(directory.path, 'permit'), join(directory.path, 'key.pub')];
  writeFileSync(textFile, text);
  writeFileSync(publicFile, `${key.publicKey}\n`);
  if (key.publicKey.startsWith('sk-')) terminal.say('Touch your security key when it blinks.');
  if (sshKeygen('-q', '-Y', 'sign', '-n', PERMIT_NAMESPACE, '-f', key.file ?? publicFile, textFile) === null)
    throw new Stop(EXIT.no, 'not_signed', `ssh-keygen did not sign with ${keyLabel(key)}.`);
  return { text, signature: readFileSync(`${textFile}.sig`, 'utf8').trim().split(/\r?\n/).slice(1, -1).join('') };
};

/** `rolldown.config.ts` computes it from the scripts of this release. */
declare const BUNDLED_ROUTINE_DIGESTS: readonly ScriptDigest[];

const SECOND_SIGNER = `If this key is lost, only root on each node can let you in again, and renewals may stop after an upgrade. So add a second one soon:
  umpire restrict --add-signer colleague.pub`;

const listOf = (scripts: readonly ScriptDigest[]): string =>
  scripts.map(({ sha256, name }) => `${sha256}  ${name}`).join('\n');

const requireSameScripts = async ({ umpire }: Session, { scripts }: PermitDraft): Promise<void> => {
  if (listOf(scripts) === listOf(BUNDLED_ROUTINE_DIGESTS)) return;
  const version = oneLine((await umpire.service.health()).version).slice(0, 40);
  const advice =
    version === VERSION
      ? `Both say that they are ${VERSION}. Install both from the same package. If you did, the server may be in the wrong hands.`
      : `The server runs ${version}, and this command is ${VERSION}. Sign with the command of ${version}, from its package and not from the server.`;
  throw new Stop(EXIT.no, 'other_scripts', `The server's allow-list differs from this command's.\n${advice}`);
};

/** If there is no signer yet, the person becomes the first. */
export const signRoutine = async (session: Session, state: Restrictions, keyFile: string | undefined) => {
  const { umpire, terminal } = session;
  const draft = await umpire.restrictions.draft({ kind: 'routine' });
  await requireSameScripts(session, draft);
  const scripts = BUNDLED_ROUTINE_DIGESTS;
  const installation = requireId(draft.installation);
  const isFirst = state.signers.length === 0;
  const key = isFirst ? firstKey(session, keyFile) : signerKey(state, state.clusters, keyFile);
  terminal.say(
    [
      `Restricted nodes may run the ${scripts.length} scripts on the allow-list of Umpire ${VERSION} at any time: watching, conformance and renewal.`,
      `  installation  ${installation}`,
      `  key           ${keyLabel(key)}`,
      ...warningsAbout(session, key, state.clusters),
    ].join('\n'),
  );
  const question = isFirst ? 'Make this key the first signer, and sign that?' : 'Sign that?';
  await session.confirm(question, { label: 'the scripts', text: listOf(scripts) });
  const signed = signPermit(session, key, { kind: 'routine', installation, issuedAt: issueTime(draft), scripts });
  if (isFirst)
    await umpire.restrictions.addSigner({ name: key.comment || ownName() || 'admin', publicKey: key.publicKey });
  const permit = await umpire.restrictions.storePermit(signed);
  if (isFirst) terminal.say(SECOND_SIGNER);
  return permit;
};

/** Before nodes are restricted. A customer's token cannot sign, and gets the refusal of the plan instead. */
export const ensureRoutineSigned = async (session: Session, keyFile: string | undefined): Promise<void> => {
  const state = await session.umpire.restrictions.get();
  const isCustomer = state.signatureNeeded === null;
  if (!isCustomer && state.routine?.unsigned.length !== 0) await signRoutine(session, state, keyFile);
};
