import { existsSync } from 'node:fs';
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { UnexpectedAnswer, type Answer, type Client } from '../e2e/client.ts';
import { Service } from '../e2e/service.ts';
import { command } from '../lab/command.ts';
import type { LabHost } from '../lab/host.ts';
import type { Lab } from '../lab/lab.ts';
import { emptyHost } from '../lab/seed.ts';
import type { Moment, Reached } from './moment.ts';

const MAIN = new URL('./stepping-service.ts', import.meta.url).pathname;
/** Umpire changes no cluster whose qnetd is younger than this (signs.sh). */
const YOUNG_QNETD_MS = 10_000;
export const CLUSTER = 'site';

export interface Request {
  readonly path: string;
  readonly body: object;
}

/** The hosts of a lab with one cluster, and the service. All of their disks can be saved and restored together. */
export class Site {
  readonly lab: Lab;
  /** The service waits at each moment until this has resolved. */
  onMoment: (moment: Moment) => Promise<void> = () => Promise.resolve();
  #service: Service | null = null;
  #bootedAt = 0;

  constructor(lab: Lab) {
    this.lab = lab;
  }

  get nodes(): LabHost[] {
    return this.lab.cluster(CLUSTER).nodes;
  }

  get service(): Service {
    if (!this.#service) throw new Error('the service was not started');
    return this.#service;
  }

  get client(): Client {
    return this.service.client;
  }

  async startService(): Promise<void> {
    await mkdir(this.#data, { recursive: true, mode: 0o700 });
    let service: Service | null = null;
    const early: Reached[] = [];
    const answer = (reached: Reached): void =>
      void this.onMoment(reached).then(() => service?.tell({ number: reached.number }));
    service = await Service.start({
      main: MAIN,
      dataDirectory: this.#data,
      env: { UMPIRE_START_FROZEN: 'no', UMPIRE_RESUME_JOBS: 'yes' },
      listener: (report) => (service ? answer(report as Reached) : void early.push(report as Reached)),
    });
    this.#service = service;
    for (const reached of early) answer(reached);
  }

  /** Repeats a refused request, because the hosts have only just booted. @throws Error if it stays refused */
  async submit({ path, body }: Request): Promise<Record<string, unknown>> {
    const ask = async (): Promise<Answer> => this.client.ask('POST', path, body);
    await pause(Math.max(0, this.#bootedAt + YOUNG_QNETD_MS - Date.now()));
    const deadline = Date.now() + 90_000;
    for (let answer = await ask(); ; answer = await pause(1_000).then(ask)) {
      if (answer.status < 300) return answer.body;
      if (answer.status !== 409 || Date.now() > deadline) throw new UnexpectedAnswer('POST', path, answer);
    }
  }

  async switchOff(): Promise<void> {
    await this.#service?.kill();
    await Promise.all(this.lab.allHosts.map((host) => host.powerOff()));
    await this.lab.heal();
  }

  /** Switches everything off, and copies the disks. */
  async save(name: string): Promise<void> {
    await this.switchOff();
    await mkdir(this.#copies(name), { recursive: true });
    for (const [label, disk] of this.#disks) await copy(disk, join(this.#copies(name), label));
  }

  /** Starts the service and these hosts from the saved disks. */
  async restore(name: string, hosts: readonly LabHost[]): Promise<void> {
    await this.switchOff();
    for (const host of this.lab.allHosts) await emptyHost(this.lab.paths, host);
    for (const [label, disk] of this.#disks) await copy(join(this.#copies(name), label), disk);
    // The service comes last, or its first readings would find the hosts dead.
    await Promise.all(hosts.map((host) => host.powerOn()));
    this.#bootedAt = Date.now();
    await this.startService();
  }

  get #data(): string {
    return join(this.lab.paths.run, 'service');
  }

  #copies(name: string): string {
    return join(this.lab.paths.run, 'copies', name);
  }

  get #disks(): [label: string, path: string][] {
    const { paths, allHosts } = this.lab;
    const ofHosts = allHosts.flatMap(({ name }) =>
      ['upper', 'seeded'].map((part): [string, string] => [`${name}-${part}`, join(paths.host(name), part)]),
    );
    return [['service', this.#data], ...ofHosts];
  }
}

const copy = async (from: string, to: string): Promise<void> => {
  await rm(to, { recursive: true, force: true });
  if (existsSync(from)) await command(['cp', '-a', from, to]);
};
