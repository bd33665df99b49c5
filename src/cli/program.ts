import { Command, Option } from 'commander';
import { VERSION } from '../platform/version.ts';
import { addApi } from './commands/api.ts';
import { addApprovals } from './commands/approvals.ts';
import { addArbiterJobs, addProofs } from './commands/arbiter-jobs.ts';
import { addAudit } from './commands/audit.ts';
import { addBackups } from './commands/backups.ts';
import { addCampaign } from './commands/campaign.ts';
import { addCheck } from './commands/check.ts';
import { addCertificateJobs, addClusterJobs } from './commands/cluster-jobs.ts';
import { addColleagues } from './commands/colleagues.ts';
import { addCompletion } from './commands/completion.ts';
import { addConformance } from './commands/conformance.ts';
import { addRename, addTag, addVoteAddress } from './commands/edit-records.ts';
import { addFleet } from './commands/fleet.ts';
import { addFreeze } from './commands/freeze.ts';
import { addGuests } from './commands/guests.ts';
import { addHistory } from './commands/history.ts';
import { addImport } from './commands/import.ts';
import { addAlerts, addIncidents } from './commands/incidents.ts';
import { addInvitations } from './commands/invitations.ts';
import { addInvite } from './commands/invite.ts';
import { addJobs } from './commands/jobs.ts';
import { addLocks } from './commands/locks.ts';
import { addLogin, addOpen } from './commands/login.ts';
import { addLostKey } from './commands/lost-key.ts';
import { addMaintenance } from './commands/maintenance.ts';
import { addNotify } from './commands/notify.ts';
import { addOnboard } from './commands/onboard.ts';
import { addPatch } from './commands/patch.ts';
import { addRecords } from './commands/records.ts';
import { addRemove } from './commands/remove.ts';
import { addRenewals } from './commands/renewals.ts';
import { addReplaceArbiter } from './commands/replace-arbiter.ts';
import { addReportSchedules } from './commands/report-schedules.ts';
import { addReport, addStatusPage } from './commands/report.ts';
import { addRestrict } from './commands/restrict.ts';
import { addSet, addTls } from './commands/settings.ts';
import { addStatus } from './commands/status.ts';
import { addTokens } from './commands/suspended.ts';
import { addTakeOver } from './commands/take-over.ts';
import { addTunnels } from './commands/tunnels.ts';
import { addVote, addWait } from './commands/vote.ts';
import { addWindow } from './commands/window.ts';
import { addHelp, everydayHelp } from './help.ts';
import { addLocal } from './local.ts';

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
