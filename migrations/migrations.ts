import { FirstSchema1764000000000 } from './1764000000000-first-schema.ts';
import { Freeze1764000001000 } from './1764000001000-freeze.ts';
import { Offboarding1764000002000 } from './1764000002000-offboarding.ts';
import { Installation1764000003000 } from './1764000003000-installation.ts';
import { IdOfWhatAKeyedRequestMakes1764000004000 } from './1764000004000-id-of-what-a-keyed-request-makes.ts';
import { JudgedVotes1764000005000 } from './1764000005000-judged-votes.ts';
import { AgentTokens1764000006000 } from './1764000006000-agent-tokens.ts';
import { MaintenanceWindows1764000007000 } from './1764000007000-maintenance-windows.ts';
import { Notifications1764000008000 } from './1764000008000-notifications.ts';
import { Alerts1764000009000 } from './1764000009000-alerts.ts';
import { ReadingsByMeaning1764000010000 } from './1764000010000-readings-by-meaning.ts';
import { WhenAlertsWereResolved1764000011000 } from './1764000011000-when-alerts-were-resolved.ts';
import { Renewal1764000013000 } from './1764000013000-renewal.ts';
import { RevocationAndInventory1764000014000 } from './1764000014000-revocation-and-inventory.ts';
import { KeysInTokens1764000015000 } from './1764000015000-keys-in-tokens.ts';
import { Campaigns1764000016000 } from './1764000016000-campaigns.ts';
import { CaRollover1764000017000 } from './1764000017000-ca-rollover.ts';
import { InstancesOfCustomers1764000018000 } from './1764000018000-instances-of-customers.ts';
import { AuditTree1764000019000 } from './1764000019000-audit-tree.ts';
import { Access1764000020000 } from './1764000020000-access.ts';
import { Reports1764000021000 } from './1764000021000-reports.ts';
import { Conformance1764000022000 } from './1764000022000-conformance.ts';
import { SshEvidence1764000023000 } from './1764000023000-ssh-evidence.ts';
import { SealingProcesses1764000030000 } from './1764000030000-sealing-processes.ts';
import { WhatIsToldFirst1764000031000 } from './1764000031000-what-is-told-first.ts';
import { WhoJudgesAnew1764000032000 } from './1764000032000-who-judges-anew.ts';
import { JobsByTime1764000033000 } from './1764000033000-jobs-by-time.ts';
import { RefusedSubjects1764000034000 } from './1764000034000-refused-subjects.ts';
import { WhoIsLetIn1764000035000 } from './1764000035000-who-is-let-in.ts';
import { FoundRevocations1764000036000 } from './1764000036000-found-revocations.ts';
import { KeyRotation1764000037000 } from './1764000037000-key-rotation.ts';
import { FailoverAndRestores1764000038000 } from './1764000038000-failover-and-restores.ts';
import { Overview1764000039000 } from './1764000039000-overview.ts';
import { Sessions1764000040000 } from './1764000040000-sessions.ts';
import { Receivers1764000041000 } from './1764000041000-receivers.ts';
import { NotesAndOutages1764000042000 } from './1764000042000-notes-and-outages.ts';
import { NodeSearch1764000043000 } from './1764000043000-node-search.ts';
import { FirewallTraces1764000045000 } from './1764000045000-firewall-traces.ts';
import { WhoConfirmedHostKeys1764000047000 } from './1764000047000-who-confirmed-host-keys.ts';
import { SealedWebhookUrls1764000047100 } from './1764000047100-sealed-webhook-urls.ts';
import { MailLimits1764000047200 } from './1764000047200-mail-limits.ts';
import { NamesInOneLine1764000047300 } from './1764000047300-names-in-one-line.ts';
import { FormerHosts1764000049000 } from './1764000049000-former-hosts.ts';
import { LeftBehindClusters1764000049100 } from './1764000049100-left-behind-clusters.ts';
import { AutomaticRetries1764000050000 } from './1764000050000-automatic-retries.ts';
import { Incidents1764000051000 } from './1764000051000-incidents.ts';
import { PacesAndLabels1764000054000 } from './1764000054000-paces-and-labels.ts';
import { AuditByActor1764000057000 } from './1764000057000-audit-by-actor.ts';
import { ChangedHostKeys1764000059000 } from './1764000059000-changed-host-keys.ts';
import { Routes1764000060000 } from './1764000060000-routes.ts';
import { JumpHosts1764000061000 } from './1764000061000-jump-hosts.ts';
import { Tunnels1764000062000 } from './1764000062000-tunnels.ts';
import { Onboardings1764000063000 } from './1764000063000-onboardings.ts';
import { VoteAddresses1764000064000 } from './1764000064000-vote-addresses.ts';
import { Redirects1764000064100 } from './1764000064100-redirects.ts';
import { Lines1764000065000 } from './1764000065000-lines.ts';
import { SharedTimes1764000070000 } from './1764000070000-shared-times.ts';
import { Watchers1764000071000 } from './1764000071000-watchers.ts';
import { Proofs1764000072000 } from './1764000072000-proofs.ts';
import { HistoryIndexes1764000073000 } from './1764000073000-history-indexes.ts';
import { JobArchives1764000074000 } from './1764000074000-job-archives.ts';
import { SweepIndexes1764000075000 } from './1764000075000-sweep-indexes.ts';
import { SignInLinks1764000081000 } from './1764000081000-sign-in-links.ts';
import { WaitingIncidents1764000082000 } from './1764000082000-waiting-incidents.ts';
import { Permits1764000090000 } from './1764000090000-permits.ts';
import { RevokedInvitations1764000090500 } from './1764000090500-revoked-invitations.ts';
import { WhoChoseAddresses1764000091000 } from './1764000091000-who-chose-addresses.ts';
import { TunnelKeyReplacement1764000092000 } from './1764000092000-tunnel-key-replacement.ts';
import { LastingAlerts1764000093000 } from './1764000093000-lasting-alerts.ts';
import { DueChecks1764000094000 } from './1764000094000-due-checks.ts';
import { MonthlyTests1764000094500 } from './1764000094500-monthly-tests.ts';
import { ClusterEvents1764000095000 } from './1764000095000-cluster-events.ts';
import { PastOutages1764000096000 } from './1764000096000-past-outages.ts';
import { Guests1764000097000 } from './1764000097000-guests.ts';
import { MemberRetries1764000097500 } from './1764000097500-member-retries.ts';
import { StandbyCopies1764000098000 } from './1764000098000-standby-copies.ts';
import { TunnelAddresses1764000098500 } from './1764000098500-tunnel-addresses.ts';
import { ReusableInvitations1764000099500 } from './1764000099500-reusable-invitations.ts';
import { SuspendedAccess1764000100500 } from './1764000100500-suspended-access.ts';
import { Sightings1764000101500 } from './1764000101500-sightings.ts';
import { HaWindows1764000102500 } from './1764000102500-ha-windows.ts';
import { ReasonsAndConfirmations1764000103500 } from './1764000103500-reasons-and-confirmations.ts';
import { TimesWithFourDigits1764000114000 } from './1764000114000-times-with-four-digits.ts';
import { SuspendedTokens1764000116000 } from './1764000116000-suspended-tokens.ts';
import { OwnWords1764000117000 } from './1764000117000-own-words.ts';
import { SharedCredentials1764000118000 } from './1764000118000-shared-credentials.ts';
import { Workers1764000119000 } from './1764000119000-workers.ts';
import { NoFormerSteps1764000120000 } from './1764000120000-no-former-steps.ts';
import { NoRejections1764000121000 } from './1764000121000-no-rejections.ts';
import { RequiredFields1764000122000 } from './1764000122000-required-fields.ts';
import { SightedIncidents1764000122100 } from './1764000122100-sighted-incidents.ts';
import { ScheduledTests1764000122200 } from './1764000122200-scheduled-tests.ts';
import { WaitingGuests1764000122300 } from './1764000122300-waiting-guests.ts';
import { SharedEvents1764000123000 } from './1764000123000-shared-events.ts';
import { ReportZones1764000124000 } from './1764000124000-report-zones.ts';
import { UndeliveredReports1764000124100 } from './1764000124100-undelivered-reports.ts';
import { LastLogCheck1764000125000 } from './1764000125000-last-log-check.ts';
import { AuditFeeds1764000126000 } from './1764000126000-audit-feeds.ts';
import { ClusterTags1764000130000 } from './1764000130000-cluster-tags.ts';
import { PeriodIndexes1764000131000 } from './1764000131000-period-indexes.ts';
import { EventLinks1764000134000 } from './1764000134000-event-links.ts';
import { CustomerRemovals1764000137000 } from './1764000137000-customer-removals.ts';
import { WhatWindowsAllow1764000140000 } from './1764000140000-what-windows-allow.ts';
import { RebootLocks1764000150000 } from './1764000150000-reboot-locks.ts';
import { LockWindows1764000160000 } from './1764000160000-lock-windows.ts';
import { IncidentNotes1764000166000 } from './1764000166000-incident-notes.ts';

/** Every migration, oldest first. One that was released is never changed: a new one follows it. */
export const MIGRATIONS = [
  FirstSchema1764000000000,
  Freeze1764000001000,
  Offboarding1764000002000,
  Installation1764000003000,
  IdOfWhatAKeyedRequestMakes1764000004000,
  JudgedVotes1764000005000,
  AgentTokens1764000006000,
  MaintenanceWindows1764000007000,
  Notifications1764000008000,
  Alerts1764000009000,
  ReadingsByMeaning1764000010000,
  WhenAlertsWereResolved1764000011000,
  Renewal1764000013000,
  RevocationAndInventory1764000014000,
  KeysInTokens1764000015000,
  Campaigns1764000016000,
  CaRollover1764000017000,
  InstancesOfCustomers1764000018000,
  AuditTree1764000019000,
  Access1764000020000,
  Reports1764000021000,
  Conformance1764000022000,
  SshEvidence1764000023000,
  SealingProcesses1764000030000,
  WhatIsToldFirst1764000031000,
  WhoJudgesAnew1764000032000,
  JobsByTime1764000033000,
  RefusedSubjects1764000034000,
  WhoIsLetIn1764000035000,
  FoundRevocations1764000036000,
  KeyRotation1764000037000,
  FailoverAndRestores1764000038000,
  Overview1764000039000,
  Sessions1764000040000,
  Receivers1764000041000,
  NotesAndOutages1764000042000,
  NodeSearch1764000043000,
  FirewallTraces1764000045000,
  WhoConfirmedHostKeys1764000047000,
  SealedWebhookUrls1764000047100,
  MailLimits1764000047200,
  NamesInOneLine1764000047300,
  FormerHosts1764000049000,
  LeftBehindClusters1764000049100,
  AutomaticRetries1764000050000,
  Incidents1764000051000,
  PacesAndLabels1764000054000,
  AuditByActor1764000057000,
  ChangedHostKeys1764000059000,
  Routes1764000060000,
  JumpHosts1764000061000,
  Tunnels1764000062000,
  Onboardings1764000063000,
  VoteAddresses1764000064000,
  Redirects1764000064100,
  Lines1764000065000,
  SharedTimes1764000070000,
  Watchers1764000071000,
  Proofs1764000072000,
  HistoryIndexes1764000073000,
  JobArchives1764000074000,
  SweepIndexes1764000075000,
  SignInLinks1764000081000,
  WaitingIncidents1764000082000,
  Permits1764000090000,
  RevokedInvitations1764000090500,
  WhoChoseAddresses1764000091000,
  TunnelKeyReplacement1764000092000,
  LastingAlerts1764000093000,
  DueChecks1764000094000,
  MonthlyTests1764000094500,
  ClusterEvents1764000095000,
  PastOutages1764000096000,
  Guests1764000097000,
  MemberRetries1764000097500,
  StandbyCopies1764000098000,
  TunnelAddresses1764000098500,
  ReusableInvitations1764000099500,
  SuspendedAccess1764000100500,
  Sightings1764000101500,
  HaWindows1764000102500,
  ReasonsAndConfirmations1764000103500,
  TimesWithFourDigits1764000114000,
  SuspendedTokens1764000116000,
  OwnWords1764000117000,
  SharedCredentials1764000118000,
  Workers1764000119000,
  NoFormerSteps1764000120000,
  NoRejections1764000121000,
  RequiredFields1764000122000,
  SightedIncidents1764000122100,
  ScheduledTests1764000122200,
  WaitingGuests1764000122300,
  SharedEvents1764000123000,
  ReportZones1764000124000,
  UndeliveredReports1764000124100,
  LastLogCheck1764000125000,
  AuditFeeds1764000126000,
  ClusterTags1764000130000,
  PeriodIndexes1764000131000,
  EventLinks1764000134000,
  CustomerRemovals1764000137000,
  WhatWindowsAllow1764000140000,
  RebootLocks1764000150000,
  LockWindows1764000160000,
  IncidentNotes1764000166000,
];
