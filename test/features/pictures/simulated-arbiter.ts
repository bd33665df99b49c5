import type { Clock } from '../../../src/kernel/time.ts';
import type { ToolOutput } from '../../../src/kernel/tool-output.ts';
import type { FinishedCommand } from '../../../src/platform/ssh/ssh.ts';
import {
  ARBITER_SECTIONS,
  DROP,
  INSTANCE_SECTIONS,
  port,
  rulesetOf,
  source,
} from '../../unit/conformance/rules/seen.ts';
import { linesOf } from '../../unit/corosync/tools/print-ss.ts';
import { clientsDigest } from '../fake-arbiter.ts';
import { ARBITER_ADDRESS, told } from '../fake-cluster.ts';
import { FakeHosts } from '../fake-hosts.ts';
import { NssDatabases } from './nss-databases.ts';
import { runOnFake, type ScriptCall } from './run-on-fake.ts';

interface Client {
  readonly addresses: readonly string[];
  /** What qnetd lists for this cluster. */
  readonly clients: string;
}

const asNumber = (serial: string): bigint => BigInt(`0x${serial}`);

/** The fake arbiter of the feature tests, with one qnetd for all sites. */
export class SimulatedArbiter {
  readonly #clock: Clock;
  readonly #sites: readonly Client[];
  readonly #hosts: FakeHosts;
  readonly #databases = new NssDatabases();

  constructor(clock: Clock, sites: readonly Client[]) {
    this.#clock = clock;
    this.#sites = sites;
    this.#hosts = new FakeHosts(2, clock);
  }

  refuses(serial: string): boolean {
    const { distrusted, revocations } = this.#hosts.cluster;
    const listed = revocations?.entries.map((entry) => entry.serial) ?? [];
    const refused = [...listed, ...[...distrusted].map((nickname) => nickname.replace('umpire-revoked-', ''))];
    return refused.map(asNumber).includes(asNumber(serial));
  }

  run(...[script, args, options]: ScriptCall): Promise<FinishedCommand> {
    const { cluster, printed } = this.#hosts;
    this.#databases.store(args, options.payload);
    cluster.databases.set(ARBITER_ADDRESS, this.#databases.listOf(cluster.qnetd.database));
    const settings = script.name.startsWith('look-conformance-') ? this.#settings() : {};
    printed.set(ARBITER_ADDRESS, { ...settings, ...this.#connections() });
    // The fake compares the clients of its own cluster, which is none of the sites.
    const own = script.name.endsWith('-qnetd-database.sh') ? args.with(5, clientsDigest(cluster)) : args;
    return runOnFake(this.#hosts, 'arbiter', ARBITER_ADDRESS, script, own, options);
  }

  /** Those of a conformant arbiter, which only the nodes can reach. */
  #settings(): Record<string, ToolOutput> {
    const ruleset = rulesetOf([
      [port(5403), source('!=', { set: this.#sites.flatMap(({ addresses }) => addresses) }), DROP],
      [{ match: { op: '==', left: { meta: { key: 'nfproto' } }, right: 'ipv6' } }, port(5403), DROP],
    ]);
    const clock = told(`${this.#clock.now()}\n`);
    return { ...INSTANCE_SECTIONS, ...ARBITER_SECTIONS, clock, ruleset: told(ruleset) };
  }

  #connections(): Record<string, ToolOutput> {
    const list = this.#sites.map((site) => site.clients).join('');
    const countOf = (start: RegExp): string => String(list.match(start)?.length ?? 0);
    const { stdout } = this.#hosts.cluster.arbiterView().status;
    const status = told(
      stdout
        .replace(/(?<=Connected clients:\s+)\d+/, countOf(/^ +Node ID/gm))
        .replace(/(?<=Connected clusters:\s+)\d+/, countOf(/^Cluster/gm)),
    );
    const clients = told(list);
    return { status, clients, 'status.stock': status, 'clients.stock': clients, ...linesOf({ stock: list }) };
  }
}
