import { Command, Option } from 'commander';
import { VERSION } from '../platform/version.ts';
import { addAlerts } from './commands/alerts.ts';
import { addApi } from './commands/api.ts';
import { addApprovals } from './commands/approvals.ts';
import { addArbiterJobs } from './commands/arbiter-jobs.ts';
import { addAudit } from './commands/audit.ts';
import { addBackups, addLostKey } from './commands/backups.ts';
import { addCampaign } from './commands/campaign.ts';
import { addCheck } from './commands/check.ts';
import { addCertificateJobs, addClusterJobs } from './commands/cluster-jobs.ts';
import { addColleagues } from './commands/colleagues.ts';
import { addCompletion } from './commands/completion.ts';
import { addConformance } from './commands/conformance.ts';
import { addFleet } from './commands/fleet.ts';
import { addFreeze } from './commands/freeze.ts';
import { addGuests } from './commands/guests.ts';
import { addHistory } from './commands/history.ts';
import { addImport } from './commands/import.ts';
import { addIncidents } from './commands/incidents.ts';
import { addInvitations } from './commands/invitations.ts';
import { addInvite } from './commands/invite.ts';
import { addJobs } from './commands/jobs.ts';
import { addProofs } from './commands/proofs.ts';
import { addLocks } from './commands/locks.ts';
import { addLogin } from './commands/login.ts';
import { addMaintenance } from './commands/maintenance.ts';
import { addNotify } from './commands/notify.ts';
import { addOnboard } from './commands/onboard.ts';
import { addOpen } from './commands/open.ts';
import { addPatch } from './commands/patch.ts';
import { addRecords } from './commands/records.ts';
import { addRemove } from './commands/remove.ts';
import { addRename } from './commands/rename.ts';
import { addRenewals } from './commands/renewals.ts';
import { addReplaceArbiter } from './commands/replace-arbiter.ts';
import { addReport, addReportSchedules } from './commands/report.ts';
import { addRestrict } from './commands/restrict.ts';
import { addSet } from './commands/set.ts';
import { addStatusPage } from './commands/status-page.ts';
import { addStatus } from './commands/status.ts';
import { addTag } from './commands/tag.ts';
import { addTakeOver } from './commands/take-over.ts';
import { addTls } from './commands/tls.ts';
import { addTokens } from './commands/tokens.ts';
import { addTunnels } from './commands/tunnels.ts';
import { addVote } from './commands/vote.ts';
import { addWait } from './commands/wait.ts';
import { addWindow } from './commands/window.ts';
import { addHelp, everydayHelp } from './help.ts';
import { addLocal } from './local.ts';
import { addVoteAddress } from './commands/vote-address.ts';

/** `help.ts` has the order in which the help lists them. */
const ADDERS: readonly ((program: Command) => void)[] = [
  addAlerts,
  addApi,
  addApprovals,
  addArbiterJobs,
  addAudit,
  addBackups,
  addCampaign,
  addCertificateJobs,
  addCheck,
  addClusterJobs,
  addColleagues,
  addTokens,
  addCompletion,
  addConformance,
  addFleet,
  addFreeze,
  addGuests,
  addHelp,
  addHistory,
  addImport,
  addIncidents,
  addInvitations,
  addInvite,
  addJobs,
  addLocal,
  addLocks,
  addLogin,
  addLostKey,
  addMaintenance,
  addNotify,
  addOnboard,
  addOpen,
  addPatch,
  addProofs,
  addRecords,
  addRemove,
  addRename,
  addRenewals,
  addReplaceArbiter,
  addReport,
  addReportSchedules,
  addRestrict,
  addSet,
  addStatus,
  addStatusPage,
  addTag,
  addTakeOver,
  addTls,
  addTunnels,
  addVote,
  addVoteAddress,
  addWait,
  addWindow,
];

export const makeProgram = (): Command => {
  const program = new Command('umpire')
    .description('The external votes (QDevice) of many Corosync clusters.')
    .version(VERSION)
    .option('-y, --yes', 'do not ask')
    .addOption(new Option('--json', 'print the answer as JSON').conflicts(['csv', 'quiet']))
    .addOption(new Option('--csv', 'print lists as CSV').conflicts('quiet'))
    .option('-q, --quiet', 'print only names')
    .option('--context <name>', 'use this server')
    .helpCommand(false)
    .exitOverride();
  // Commander would also list the options of "audit" under "audit verify", where they have no effect.
  program.configureHelp({ showGlobalOptions: true, visibleGlobalOptions: () => [...program.options] });
  for (const add of ADDERS) add(program);
  // Only now, because a command takes over the settings that the program has when the command is added.
  program.configureHelp({ formatHelp: everydayHelp });
  return program;
};
