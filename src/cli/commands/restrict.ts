import { readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { Option, type Command } from 'commander';
import type { Restrictions, Signer } from '../../../client/umpire.ts';
import { action } from '../command.ts';
import { ambiguous, EXIT, notFound, Stop, worstOf, wrongUsage, type ExitCode } from '../exit.ts';
import { runJob, type JobFlags } from '../jobs/run-job.ts';
import {
  isNoKey,
  noKey,
  parsePublicKey,
  requireFile,
  signerLine,
  signingKeyOption,
  type Clusters,
} from '../permits/choose-key.ts';
import { CLUSTER_COLUMNS, outdatedIn, restrictionsText } from '../permits/restrictions-text.ts';
import { clusterNames, ensureRoutineSigned, signRoutine } from '../permits/sign-permit.ts';
import type { Session } from '../session.ts';
import { counted, fullName, oneLine } from '../terminal/text.ts';
import { runCampaign, selectorOf } from './campaign.ts';

interface RestrictFlags extends JobFlags {
  readonly customer?: string;
  readonly all?: true;
  readonly lift?: true;
  readonly sign?: true;
  readonly update?: true;
  readonly addSigner?: string;
  readonly name?: string;
  readonly removeSigner?: string;
}

type Selector = Partial<Awaited<ReturnType<typeof selectorOf>>>;

const show = async ({ umpire, terminal }: Session): Promise<void> => {
  const state = await umpire.restrictions.get();
  terminal.show({ json: state, rows: state.clusters, columns: CLUSTER_COLUMNS, text: restrictionsText(state) });
};

const outdatedText = (clusters: Clusters): string =>
  `These still have their earlier gate or signers: ${clusterNames(clusters)}\nTo update them: umpire restrict --update`;

const sign = async (session: Session, { key }: RestrictFlags): Promise<void> => {
  const state = await session.umpire.restrictions.get();
  const permit = await signRoutine(session, state, key);
  session.terminal.done('The allow-list is signed. The nodes get the signature with their next reading.', permit);
  // People sign after an upgrade, which may also have brought a new gate.
  if (outdatedIn(state).length > 0) session.terminal.say(outdatedText(outdatedIn(state)));
};

const addSigner = async (session: Session, file: string, given: string | undefined): Promise<void> => {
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
const removeSigner = async (session: Session, text: string, keyFile: string | undefined): Promise<void> => {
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

const REASONS = {
  restriction: 'Restrict the nodes',
  lifting: 'Lift the restriction',
  update: 'Update the gate and the signers',
};

/** A job for one cluster, a campaign for several. */
const restrict = async (session: Session, selector: Selector, flags: RestrictFlags, name: keyof typeof REASONS) => {
  const { lift, plan, key } = flags;
  if (!lift && !plan) await ensureRoutineSigned(session, key);
  const [clusterId, another] = selector.clusterIds ?? [];
  const campaign = { kind: 'restriction', selector, reason: REASONS[name], options: { lift } } as const;
  if (clusterId === undefined || another !== undefined) return runCampaign(session, campaign, flags, name);
  const cluster = await session.umpire.clusters.get(clusterId);
  if ((selector.customerId ?? cluster.customerId) !== cluster.customerId)
    throw wrongUsage(`${fullName(cluster)} belongs to another customer.`);
  return runJob(session, fullName(cluster), { kind: 'restrict', clusterId, options: { lift } }, flags);
};

const update = async (session: Session, flags: RestrictFlags): Promise<ExitCode> => {
  const { umpire, terminal } = session;
  const state = await umpire.restrictions.get();
  const clusterIds = outdatedIn(state).map(({ clusterId }) => clusterId);
  if (clusterIds.length === 0) return terminal.conclude('No restricted cluster needs an update.', state);
  const exitCode = await restrict(session, { clusterIds }, flags, 'update').catch((thrown: unknown) => {
    // A signer may have been removed just now.
    terminal.say(outdatedText(outdatedIn(state)));
    throw thrown;
  });
  const left = flags.plan || flags.detach ? [] : outdatedIn(await umpire.restrictions.get());
  if (left.length === 0) return exitCode;
  terminal.say(outdatedText(left));
  return worstOf([exitCode, EXIT.no]);
};

const run = async (session: Session, clusters: string[], flags: RestrictFlags): Promise<ExitCode | void> => {
  const namesClusters = clusters.length > 0 || flags.customer !== undefined || flags.all;
  const updates = flags.update || flags.addSigner !== undefined || flags.removeSigner !== undefined;
  if (flags.name !== undefined && flags.addSigner === undefined) throw wrongUsage('--name goes with --add-signer.');
  if (namesClusters && (flags.sign || updates))
    throw wrongUsage('Signers and signatures apply to all restricted clusters. Name none.');
  if (namesClusters) {
    const selector = await selectorOf(session, clusters, flags);
    return restrict(session, selector, flags, flags.lift ? 'lifting' : 'restriction');
  }
  if (flags.lift) throw wrongUsage('Name the clusters, or choose them with --customer or --all.');
  if (flags.sign) return sign(session, flags);
  if (flags.addSigner !== undefined) await addSigner(session, flags.addSigner, flags.name);
  if (flags.removeSigner !== undefined) await removeSigner(session, flags.removeSigner, flags.key);
  return updates ? update(session, flags) : show(session);
};

const EXAMPLES = `
Examples:
  umpire restrict hansen-pve
  umpire restrict --all
  umpire restrict --add-signer ben.pub`;

export const addRestrict = (program: Command): void => {
  program
    .command('restrict [clusters...]')
    .summary('let nodes run only what a person has signed')
    .description(
      "Puts Umpire's SSH key behind a gate on the nodes. Watching and renewal go on; other jobs then need an access window that you sign with your own SSH key. Without arguments, it shows what is restricted, and who may sign.",
    )
    .option('--customer <name>', 'the clusters of this customer')
    .option('--all', 'every cluster')
    .option('--lift', 'remove the gate again')
    .addOption(
      new Option('--sign', 'sign the allow-list of this version').conflicts(['update', 'addSigner', 'removeSigner']),
    )
    .option('--add-signer <file>', 'let the owner of this public key sign, and update the nodes')
    .option('--name <name>', 'of that signer; by default the comment of the key')
    .option('--remove-signer <name>', 'remove a signer by name or fingerprint, and update the nodes')
    .option('--update', 'give all restricted nodes the present gate and signers')
    .addOption(signingKeyOption())
    .addOption(new Option('--plan', 'only show the plan').conflicts(['sign', 'addSigner', 'removeSigner', 'detach']))
    .option('--detach', 'do not wait for the end')
    .addHelpText('after', EXAMPLES)
    .action(action(run));
};
