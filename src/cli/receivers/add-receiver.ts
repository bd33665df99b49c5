import { UmpireError } from '../../../client/umpire.ts';
import { EXIT, wrongUsage, type ExitCode } from '../exit.ts';
import { changeSettings, type SettingsChange } from '../installed/change-settings.ts';
import { notOnServer, type Values } from '../installed/service.ts';
import type { Session } from '../session.ts';
import { answersIn, type Ask } from '../terminal/terminal.ts';
import { askToAllow, mailSettings, settingsOfService, trusting } from './needed-settings.ts';
import { prepareReceiver, type Prepared, type ReceiverFlags, type Stored } from './prepare-receiver.ts';
import { routesOf, sendTest, warnOfSilence, type TestResult } from './receivers.ts';

/** The flags that change settings of the service. */
interface ServerFlags {
  readonly smtp?: string;
  readonly from?: string;
  readonly caFile?: string;
}

type Outcome = (Stored & TestResult) | UmpireError;

/** A new receiver that fails the test is removed, so that the command can simply be repeated. */
const attempt = async (session: Session, { store }: Prepared): Promise<Outcome> => {
  try {
    const stored = await store();
    const result = await sendTest(session, stored.receiver);
    if (stored.isNew && result.exitCode === EXIT.no)
      await routesOf(session, stored.receiver).delete(stored.receiver.id, { ifMatch: '*' });
    return { ...stored, ...result };
  } catch (thrown) {
    if (thrown instanceof UmpireError) return thrown;
    throw thrown;
  }
};

const hasFailed = (outcome: Outcome): boolean => outcome instanceof UmpireError || outcome.exitCode === EXIT.no;

const causesOf = (outcome: Outcome): (string | undefined)[] =>
  outcome instanceof UmpireError
    ? [outcome.code, ...outcome.findings.map(({ code }) => code)]
    : [outcome.delivery.log[0]?.finding?.code];

const report = async (session: Session, outcome: Outcome): Promise<ExitCode> => {
  if (outcome instanceof UmpireError) throw outcome;
  const { receiver, isNew, secret, exitCode, text, delivery } = outcome;
  if (isNew && exitCode === EXIT.no) {
    session.terminal.say(`${text}\nThe receiver was not saved.`);
    if (session.terminal.format === 'json') session.terminal.json({ receiver: null, delivery });
    return exitCode;
  }
  const secretLine = secret === undefined ? '' : `\nIts signing secret is shown only now: ${secret}`;
  session.terminal.done(`${isNew ? 'Saved. ' : ''}${text}${secretLine}`, { receiver, secret, delivery });
  if (isNew && session.terminal.canAsk && (await session.umpire.me.get()).publicUrl === null)
    session.terminal.say('Messages will have no links. To add them: sudo umpire set UMPIRE_PUBLIC_URL=ADDRESS');
  await warnOfSilence(session);
  return exitCode;
};

const askForMail = async ({ terminal }: Session, settings: Values, flags: ServerFlags, ask: Ask): Promise<Values> => {
  const server =
    flags.smtp ??
    (await terminal.ask('Umpire has no mail server yet. Give one as smtp://USER@HOST:PORT, or smtps://…:'));
  const from =
    flags.from ??
    settings['UMPIRE_MAIL_FROM'] ??
    (terminal.canAsk ? await terminal.ask('The address that its mails come from:') : '');
  if (from === '') throw wrongUsage("Give the sender's address with --from.");
  return mailSettings(server, from, ask);
};

/** Sets up a receiver and sends it a test. For root on the server, it also changes the settings that stand in the way. */
export const addReceiver = async (
  session: Session,
  given: string | undefined,
  { smtp, from, caFile, ...flags }: ReceiverFlags & ServerFlags,
): Promise<ExitCode> => {
  const { terminal } = session;
  if (from !== undefined && smtp === undefined) throw wrongUsage('--from needs --smtp.');
  const settings = settingsOfService(session);
  if (!settings && smtp !== undefined)
    throw notOnServer(['UMPIRE_SMTP_URL', 'UMPIRE_SMTP_PASSWORD_FILE', 'UMPIRE_MAIL_FROM']);
  if (!settings && caFile !== undefined) throw notOnServer(['NODE_EXTRA_CA_CERTS']);
  const trust: SettingsChange = settings && caFile !== undefined ? trusting(settings, caFile) : {};
  const ask = answersIn(terminal);
  const prepared = await prepareReceiver(session, given, flags, ask);
  if (prepared.url && smtp !== undefined) throw wrongUsage('Only an e-mail address takes --smtp.');
  if (!settings) return report(session, await attempt(session, prepared));

  let outcome = smtp === undefined ? await attempt(session, prepared) : null;
  const causes = outcome ? causesOf(outcome) : [];
  const needsServer = smtp !== undefined || (causes.includes('mail_not_configured') && terminal.canAsk);
  let asked: Values = {};
  if (prepared.url && causes.includes('webhook_target_refused'))
    asked = await askToAllow(session, settings, prepared.url);
  if (!prepared.url && needsServer) asked = await askForMail(session, settings, { smtp, from }, ask);
  const values = { ...asked, ...trust.values };
  if (outcome && (!hasFailed(outcome) || Object.keys(values).length === 0)) return report(session, outcome);
  terminal.say('Restarting Umpire with the new settings…');
  await changeSettings(
    (text) => terminal.say(text),
    { ...trust, values },
    async () => !hasFailed((outcome = await attempt(session, prepared))),
  );
  return outcome ? report(session, outcome) : EXIT.unknown;
};
