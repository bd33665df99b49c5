import type { PermitDraft, Restrictions } from '../../../client/umpire.ts';
import type { ScriptDigest } from '../../kernel/permit.ts';
import { VERSION } from '../../platform/version.ts';
import { EXIT, Stop } from '../exit.ts';
import type { Session } from '../session.ts';
import { ownName } from '../sign-in/own-name.ts';
import { oneLine } from '../terminal/text.ts';
import { firstKey, keyLabel, signerKey } from './choose-key.ts';
import { issueTime, requireId, signPermit, warningsAbout } from './sign-permit.ts';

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
