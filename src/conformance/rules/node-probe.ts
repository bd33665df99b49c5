import { parse } from '../../corosync/conf/parse.ts';
import { readConf, type ConfView } from '../../corosync/conf/read.ts';
import type { FileAndRunning } from '../../corosync/conf/reverted.ts';
import { guestsOf, routerGuestsOf, type Guest } from '../../corosync/facts/guests.ts';
import { hostFacts, type HostFacts } from '../../corosync/facts/host-facts.ts';
import { runningNameOf, runningVersionOf } from '../../corosync/facts/node-facts.ts';
import { isPveClusterStopped } from '../../corosync/facts/pve-cluster.ts';
import { runningDeviceOf, runningNodesOf, runningSettingsOf } from '../../corosync/facts/running-nodes.ts';
import { answer, base64Answer, listing, type Sections } from '../../corosync/facts/sections.ts';
import { supportState, type SupportState } from '../../corosync/facts/support-state.ts';
import { sbdDisk, sbdFacts, type SbdDisk, type SbdFacts } from '../../corosync/sbd/sbd-facts.ts';
import type { Instant } from '../../kernel/time.ts';
import { bootObstaclesOf, type BootObstacle } from './boot-check.ts';

/** The output of look-conformance-node.sh. */
export interface NodeProbe extends Pick<HostFacts, 'clockOffsetMs' | 'machineId' | 'addresses' | 'packages'> {
  /** How much of the offset may be due to the time that the host took to answer. */
  readonly clockMarginMs: number;
  /** null if the file could not be read, or corosync could not parse it either. */
  readonly config: ConfView | null;
  /** The running values of `quorum.device.…`, by key; null if they could not be read. */
  readonly running: ReadonlyMap<string, string> | null;
  readonly file: FileAndRunning;
  /** Whether an unfinished hand-over tells the device where to connect, instead of corosync.conf. */
  readonly hasStoredSide: boolean;
  /** The guests of the whole Proxmox VE cluster; null if they could not be read. */
  readonly guests: readonly Guest[] | null;
  /** Those of them through which this node reaches the arbiter; null if that could not be read. */
  readonly routers: readonly Guest[] | null;
  readonly isPveClusterStopped: boolean;
  /** Octal mode of the private key's file. */
  readonly keyMode: string | null;
  /** Stands for corosync's key in comparisons; null if that could not be read. */
  readonly keyDigest: string | null;
  /** What would keep the device from starting at boot; null if that could not be read. */
  readonly bootObstacles: readonly BootObstacle[] | null;
  /** null if that could not be read. */
  readonly support: SupportState | null;
  /** null if no sbd can reset the node when it loses quorum. */
  readonly sbd: SbdFacts | null;
  readonly sbdDisk: SbdDisk | null;
}

export const nodeProbe = (sections: Sections, askedAt: Instant, clockMarginMs = 0): NodeProbe => {
  const running = runningDeviceOf(answer(sections, 'cmap'));
  return {
    ...hostFacts(sections, askedAt),
    clockMarginMs,
    config: configOf(sections),
    guests: guestsOf(sections),
    routers: routerGuestsOf(sections),
    isPveClusterStopped: isPveClusterStopped(sections),
    running,
    file: {
      config: base64Answer(sections, 'config'),
      master: base64Answer(sections, 'pveConfig'),
      runningVersion: runningVersionOf(answer(sections, 'runningVersion')),
      runningName: runningNameOf(answer(sections, 'runningVersion')),
      runningNodes: runningNodesOf(listing(sections, 'cmap')),
      runningDevice: running,
      runningSettings: runningSettingsOf(answer(sections, 'cmap')),
    },
    hasStoredSide: answer(sections, 'side') !== null,
    keyMode: /^([0-7]{3,4}) \S*\/key4\.db$/m.exec(answer(sections, 'modes') ?? '')?.[1] ?? null,
    keyDigest: answer(sections, 'keyDigest'),
    bootObstacles: bootObstaclesOf(sections),
    support: supportState(sections),
    sbd: sbdFacts(sections),
    sbdDisk: sbdDisk(sections),
  };
};

const configOf = (sections: Sections): ConfView | null => {
  const base64 = base64Answer(sections, 'config');
  if (base64 === null) return null;
  // atob returns a byte string, which `parse` needs.
  const conf = parse(atob(base64));
  const view = conf.ok ? readConf(conf.value, runningNodesOf(listing(sections, 'cmap'))) : conf;
  return view.ok ? view.value : null;
};
