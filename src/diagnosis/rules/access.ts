import { GATE_FAILURES } from '../../kernel/findings/ssh.ts';
import { quoted } from '../../kernel/shell-word.ts';
import { KEYS, type Assessment, type CauseCode } from './cause.ts';

export interface LoginFacts {
  readonly user: string;
  readonly publicKey: string;
  readonly hasTunnel?: boolean;
}

/** Why a node with a tunnel is not reached. Neither says anything about the node itself. */
export const isTunnelMissing = (code: string): boolean =>
  code === 'tunnel_absent' || code === 'tunnel_server_unreachable';

/** These leave open whether the host is running. Every other failure of SSH is an answer from it. */
const NETWORK_FAILURES = [
  'ssh_connect_timeout',
  'ssh_unreachable',
  'ssh_connection_refused',
  'ssh_connection_lost',
  'ssh_command_timeout',
  'address_not_allowed',
];

export const isNetworkFailure = (code: string): boolean => NETWORK_FAILURES.includes(code) || isTunnelMissing(code);

export const isJumpHostFailure = (code: string): boolean => code === 'jump_host_failed';

/** Whether Umpire has heard nothing from the host itself. */
export const isUnanswered = (code: string): boolean => isNetworkFailure(code) || isJumpHostFailure(code);

/** A host that refuses Umpire like this has answered. */
export const REFUSALS = ['ssh_authentication_failed', 'host_key_mismatch', ...GATE_FAILURES];

const THROUGH_GATE = 'restrict,command="/usr/local/sbin/umpire-gate" ';

/** The file may lack its last line break. */
export const authorizeKey = ({ user, publicKey }: LoginFacts, isRestricted = false): string =>
  `printf '\\n%s\\n' ${quoted(`${isRestricted ? THROUGH_GATE : ''}${publicKey}`)} >> ~${user}/.ssh/authorized_keys`;

/** How many hosts answer Umpire. */
export interface Reachability {
  readonly clusters: number;
  /** The clusters whose state is anything but unknown. */
  readonly knownClusters: number;
  /** The clusters of which no node answers, and how many customers they belong to. */
  readonly silentClusters: number;
  readonly silentCustomers: number;
  /** The silent clusters that lack a tunnel, and how many of them have the arbiter's vote. */
  readonly withoutTunnel: number;
  readonly votedWithoutTunnel: number;
  /** Those from which anything is heard, if only that the login is refused. */
  readonly answeringClusters: number;
  readonly answeringArbiters: number;
}

const lacksOnlyTunnels = (fleet: Reachability): boolean =>
  fleet.withoutTunnel === fleet.silentClusters && fleet.votedWithoutTunnel > 0;

/** So many customers do not go dark together. An arbiter that still answers is then probably on Umpire's own server or network. */
const MANY_CUSTOMERS = 5;
/** In a large fleet, a few clusters may be on Umpire's own network, and still answer. */
const SILENT_PER_LOCAL_CLUSTER = 20;

/** It takes minutes until every node of a large fleet has timed out, so half of them are enough. */
const isSilent = (fleet: Reachability): boolean =>
  fleet.knownClusters === 0 &&
  !lacksOnlyTunnels(fleet) &&
  fleet.silentClusters * 2 > fleet.clusters &&
  fleet.answeringClusters * SILENT_PER_LOCAL_CLUSTER < fleet.silentClusters;

/** Whether the fault is Umpire's own network. */
export const isCutOff = (fleet: Reachability): boolean =>
  isSilent(fleet) && (fleet.answeringArbiters === 0 || fleet.silentCustomers >= MANY_CUSTOMERS);

/** If all of a few customers are silent, Umpire cannot tell whether their networks have failed or its own. */
export const mayBeCutOff = (fleet: Reachability): boolean => isSilent(fleet) && fleet.silentCustomers > 1;

/** Whether Umpire may turn out to be cut off when more nodes have timed out. */
export const isFallingSilent = (fleet: Reachability): boolean =>
  fleet.knownClusters === 0 && fleet.silentClusters > 0 && !isCutOff(fleet);

const aboutUmpire = (code: CauseCode, key: string): Assessment => ({
  key,
  meaning: 'votes_unknown',
  causes: [{ code, key, culprits: [], subject: 'Umpire', isAboutArbiter: false, action: null }],
});

export const CUT_OFF = aboutUmpire('umpire_cut_off', KEYS.umpire);
/** A check that is overdue, but has not failed, says nothing about the cluster. */
export const BEHIND_WITH_CHECKS = aboutUmpire('not_read_yet', KEYS.checks);

export const isAboutUmpire = (key: string): boolean =>
  key === KEYS.umpire || key === KEYS.checks || key === KEYS.tunnels;

/** The host and Umpire do not know each other's keys, as after it was reinstalled. */
export const isUnrecognised = (code: string): boolean =>
  code === 'host_key_mismatch' || code === 'ssh_authentication_failed';
