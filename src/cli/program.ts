import { Command, Option } from 'commander';
import { VERSION } from '../platform/version.ts';
import { addAlerts } from './commands/alerts.ts';
import { addApi } from './commands/api.ts';
import { addApprovals } from './commands/approvals.ts';
import { addAudit } from './commands/audit.ts';
import { addCampaign } from './commands/campaign.ts';
import { addCertificates } from './commands/certificates.ts';
import { addChanges } from './commands/changes.ts';
import { addCheck } from './commands/check.ts';
import { addCompletion } from './commands/completion.ts';
import { addFleet } from './commands/fleet.ts';
import { addFreeze } from './commands/freeze.ts';
import { addInvite } from './commands/invite.ts';
import { addJobs } from './commands/jobs.ts';
import { addProofs } from './commands/proofs.ts';
import { addLogin } from './commands/login.ts';
import { addNotify } from './commands/notify.ts';
import { addOnboard } from './commands/onboard.ts';
import { addRecords } from './commands/records.ts';
import { addRemove } from './commands/remove.ts';
import { addReport } from './commands/report.ts';
import { addStatus } from './commands/status.ts';
import { addTunnels } from './commands/tunnels.ts';
import { addVote } from './commands/vote.ts';
import { addWait } from './commands/wait.ts';
import { addLocal } from './local.ts';
import { addVoteAddress } from './commands/vote-address.ts';

const GROUPS: Readonly<Record<string, readonly ((program: Command) => void)[]>> = {
  'See what is going on:': [addStatus, addVote, addCheck, addWait, addCertificates],
  'Add clusters:': [addInvite, addOnboard, addFleet, addRecords, addTunnels, addVoteAddress],
  'Change clusters:': [addChanges, addRemove, addCampaign, addJobs, addProofs, addApprovals, addFreeze],
  'On call:': [addAlerts, addNotify],
  'Evidence:': [addReport, addAudit],
  'Run the service:': [addLocal],
  'Sign in, and more:': [addLogin, addApi, addCompletion],
};

const EPILOGUE = `
A cluster can be named by its name, customer/name, a unique beginning, the address of a node, or a reference such as psa:4711.

Exit codes: 0 yes or done, 1 no or refused, 2 wrong usage, 3 no answer or not signed in, 4 a person has to decide.`;

export const makeProgram = (): Command => {
  const program = new Command('umpire')
    .description('The external votes (QDevice) of many Corosync clusters.')
    .version(VERSION)
    .option('-y, --yes', 'do not ask')
    .addOption(new Option('--json', 'print the answer as JSON').conflicts(['csv', 'quiet']))
    .addOption(new Option('--csv', 'print lists as CSV').conflicts('quiet'))
    .option('-q, --quiet', 'print only names')
    .option('--context <name>', 'use this service')
    .configureHelp({ showGlobalOptions: true })
    .helpCommand(false)
    .addHelpText('after', EPILOGUE)
    .exitOverride();
  for (const [heading, adders] of Object.entries(GROUPS)) {
    program.commandsGroup(heading);
    for (const add of adders) add(program);
  }
  return program;
};
