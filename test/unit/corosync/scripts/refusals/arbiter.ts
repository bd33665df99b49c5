import { clientLines } from '../../../../../src/changes/steps/qnetd/rules/clients.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import { world, type Condition } from '../../../votes/rules/worlds.ts';
import { printQnetdList } from '../../tools/print-qnetd-tool.ts';
import { active, all, enabled, ends, fails, file, on, prints, UNITS, type Case, type Step } from './table.ts';

export const STOCK = 'corosync-qnetd.service';
export const INSTANCE = 'umpire-qnetd@5410.service';

const listFor = (condition: Condition): string => {
  const reading = world(condition).arbiter?.reading;
  if (reading?.kind !== 'known') throw new Error('no qnetd in this world');
  return printQnetdList(reading.value);
};

const LIST = listFor({ nodeCount: 2 });
/** What the service has seen of `serving`. */
export const DIGEST = sha256(clientLines(LIST));

export const clientCount = (count: number, pattern = '*-s'): Step =>
  prints('corosync-qnetd-tool', pattern, `Connected clients:\t\t${count}`);
export const lists = (text: string): Step => prints('corosync-qnetd-tool', '*-l*', text);
export const serving = (unit: string): Step => all(enabled(unit), active(unit), clientCount(2), lists(LIST));
export const silent = on('corosync-qnetd-tool', '*', 'exit 3');

/** The boot guard finds another host at the address of this one. */
export const duplicateAddress: Step = (host) => {
  host.write('/etc/umpire-guard/address', '10.0.0.9 silent\n');
  host.on('perl', '* 0 10.0.0.9 silent', 'exit 75');
};

export const CLIENT_CASES: readonly Case[] = [
  ['a client has gone since the service looked', 'clients_changed', lists(listFor({ nodeCount: 2, down: [2] }))],
  ['a node has lost sight of another', 'clients_changed', lists(listFor({ nodeCount: 2, partitions: [[1], [2]] }))],
  // This refusal ends a subshell, so `clients_changed` follows. The service reads the first.
  ['qnetd does not list its clients', ends(70, 'umpire: qnetd_in_use: '), silent],
];

/** The firewall or the redirect of port 5410. */
export const rules = (kind: string): Step =>
  all(file(`${UNITS}/umpire-${kind}@.service`), file(`/etc/umpire-${kind}/5410.nft`, '# 10.77.1.9\n'));
export const rulesStay = (kind: string): Step => all(rules(kind), fails('systemctl', `stop umpire-${kind}@*`));
