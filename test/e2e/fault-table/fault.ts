import { expect } from 'vitest';
import type { CauseCode } from '../../../src/diagnosis/rules/cause.ts';
import type { VoteFindingCode } from '../../../src/votes/rules/vote-finding.ts';
import type { LabHost } from '../../lab/host.ts';
import type { Lab, LabCluster } from '../../lab/lab.ts';
import type { Client } from '../client.ts';
import type { Service } from '../service.ts';
import type { OnCall } from './on-call.ts';

/** A cluster of two nodes with its arbiter. */
export interface Scene {
  readonly lab: Lab;
  readonly service: Service;
  readonly client: Client;
  readonly cluster: LabCluster;
  readonly clusterId: string;
  readonly customerId: string;
  readonly one: LabHost;
  readonly two: LabHost;
  readonly arbiter: LabHost;
  /** The customer's own qnetd. */
  readonly qnetd: { readonly unit: string; readonly port: number };
  /** The nodes of all clusters of the customer. */
  readonly site: readonly LabHost[];
}

export type Role = 'one' | 'two' | 'arbiter';
export type Act = (scene: Scene) => Promise<unknown>;

/** A row of the table. */
export interface Fault {
  readonly name: string;
  /** Also run with `--quick`. */
  readonly quick?: boolean;
  readonly inject: Act;
  /** Undoes it by hand. It also runs after a row has failed, so that the next one starts from a healthy cluster. */
  readonly restore: Act;
  /** No command can end it, or only a part of it, so `restore` does. */
  readonly isPhysical?: boolean;
  /** The cause that the diagnosis must give. */
  readonly cause: CauseCode;
  /** The hosts that its first sentence must name. It may name no other. */
  readonly culprits: readonly Role[];
  /** Hosts that it may name too, because they are not healthy either. */
  readonly peers?: readonly (Role | 'site')[];
  /** Every incident that opens from beginning to end, by the kind of its key. The cluster's vote belongs to the first. */
  readonly incidents: readonly [string, ...string[]];
  /**
   * Its incident becomes critical only when the devices give up, and that is sent at once. The repair waits for it, because the message
   * would otherwise describe a qnetd that is just restarting.
   */
  readonly becomesCritical?: true;
  /** Findings of the vote that the repair must end, and whose advice is thereby followed. */
  readonly findings?: readonly VoteFindingCode[];
  /** What must hold while it lasts, beyond the diagnosis. */
  readonly meanwhile?: (scene: Scene, onCall: OnCall) => Promise<void>;
  /** What must hold after the repair, beyond a healthy vote. */
  readonly verify?: Act;
}

export const runs =
  (role: Role, line: string): Act =>
  (scene) =>
    scene[role].run(line);

export const inTurn =
  (...acts: readonly Act[]): Act =>
  async (scene) => {
    for (const act of acts) await act(scene);
  };

export const powerOff =
  (role: Role): Act =>
  (scene) =>
    scene[role].powerOff();

export const powerOn =
  (role: Role): Act =>
  async (scene) => {
    if ((await scene[role].pid()) === null) await scene[role].powerOn();
  };

export const namesOf = (hosts: readonly LabHost[]): string[] => hosts.map(({ name }) => name);

/** As after cloning or reinstalling the host. Open connections stay open. */
export const changedHostKey = (role: Role): Pick<Fault, 'inject' | 'restore' | 'cause' | 'culprits' | 'meanwhile'> => ({
  inject: runs(
    role,
    `mkdir -p /root/keys && mv /etc/ssh/ssh_host_* /root/keys &&
     ssh-keygen -q -t ed25519 -N '' -f /etc/ssh/ssh_host_ed25519_key && systemctl restart ssh`,
  ),
  restore: runs(role, 'mv /root/keys/* /etc/ssh && systemctl restart ssh'),
  cause: 'host_key_changed',
  culprits: [role],
  meanwhile: async (scene, onCall) =>
    expect(await onCall.read('umpire keys')).toMatch(new RegExp(`^${scene[role].address} .* CHANGED`, 'm')),
});

export const END_SSH_SESSIONS = 'for pid in $(pgrep -P "$(cat /run/sshd.pid)"); do kill "$pid"; done';

export const stoppedSshd = (role: Role): Pick<Fault, 'inject' | 'restore' | 'cause' | 'culprits'> => ({
  inject: runs(role, `${END_SSH_SESSIONS}; systemctl stop ssh`),
  restore: runs(role, 'systemctl start ssh'),
  cause: 'ssh_refused',
  culprits: [role],
});
