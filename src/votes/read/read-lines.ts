import { Injectable, Logger } from '@nestjs/common';
import { answer, section, type Sections } from '../../corosync/facts/sections.ts';
import { placeOf } from '../../corosync/qnetd/instance-place.ts';
import { SCRIPTS } from '../../corosync/scripts.ts';
import type { QnetdClient } from '../../corosync/tools/qnetd-tool.ts';
import { readConnections } from '../../corosync/tools/ss.ts';
import type { Arbiter, QnetdInstance } from '../../inventory/arbiters/arbiter.entity.ts';
import { hostFailure } from '../../inventory/hosts/host-session.ts';
import { SECOND_MS } from '../../kernel/time.ts';
import { NewestViews } from '../store/newest-views.ts';
import { ReadingSessions } from './reading-sessions.ts';
import { byPeer, type MeasuredQnetd } from '../rules/lines/sample.ts';

/** The next check of the arbiter waits for this one. */
const READ_MS = 4 * SECOND_MS;

/** By the name of the cluster. */
type Clients = ReadonlyMap<string, readonly QnetdClient[]>;

export interface ReadQnetd extends MeasuredQnetd {
  readonly clients: Clients;
}

/** Reads the kernel's figures for the clients that the qnetds of an arbiter have just listed. */
@Injectable()
export class ReadLines {
  private readonly log = new Logger('votes');
  /** The arbiters for which the log already says that ss fails. */
  private readonly reported = new Set<string>();

  constructor(
    private readonly sessions: ReadingSessions,
    private readonly views: NewestViews,
  ) {}

  /** @returns by the id of the instance; without those that could not be read */
  async run(arbiter: Arbiter, instances: readonly QnetdInstance[]): Promise<ReadonlyMap<string, ReadQnetd>> {
    const serving: (QnetdInstance & { readonly clients: Clients })[] = [];
    for (const instance of instances) {
      const clients = await this.clientsOf(instance);
      if (clients.size > 0) serving.push({ ...instance, clients });
    }
    const sections = serving.length > 0 ? await this.read(arbiter, serving) : null;
    if (sections === null) return new Map();
    const connections = readConnections(section(sections, 'connections'));
    if (connections === null) this.reportOnce(arbiter);
    const byPort = Map.groupBy(connections ?? [], ({ localPort }) => localPort);
    const qnetds = serving.flatMap(({ clients, ...instance }) => {
      const started = answer(sections, `started.${placeOf(instance).key}`);
      const own = byPeer(byPort.get(instance.port) ?? []);
      return started === null ? [] : [[instance.id, { started, clients, connections: own }] as const];
    });
    return new Map(qnetds);
  }

  private async clientsOf({ id, arbiterId }: QnetdInstance): Promise<Clients> {
    const reading = (await this.views.of({ kind: 'arbiter', instanceId: id, arbiterId }))?.content.reading;
    return new Map(reading?.kind === 'known' ? reading.value.map(({ name, clients }) => [name, clients]) : []);
  }

  /** An arbiter that does not answer is reported by its regular checks. */
  private async read(arbiter: Arbiter, instances: readonly QnetdInstance[]): Promise<Sections | null> {
    const ports = instances.map(({ port }) => port);
    const range = [Math.min(...ports), Math.max(...ports)].map(String);
    const args = [...range, ...instances.map((instance) => placeOf(instance).key)];
    try {
      return await this.sessions.to(arbiter).read(SCRIPTS.lookLines, { args, timeoutMs: READ_MS });
    } catch (thrown) {
      hostFailure(thrown);
      return null;
    }
  }

  private reportOnce({ id, name }: Arbiter): void {
    if (this.reported.has(id)) return;
    this.reported.add(id);
    this.log.warn(
      `The connections to the arbiter ${name} are not measured: its "ss" is missing, or was not understood.`,
    );
  }
}
