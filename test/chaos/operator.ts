import { setTimeout as pause } from 'node:timers/promises';
import type { Client, Finding, JobView, VoteView } from '../e2e/client.ts';
import { untilFormed } from '../lab/formation.ts';
import { hostProblems } from './host-problems.ts';
import type { Round } from './round.ts';
import type { Site } from './site.ts';

/** Longer than Umpire waits for a command on a host that has lost power, and then takes to undo the job. */
const PATIENCE_MS = 240_000;
const REJOIN_MS = 20_000;
/** Reading the hosts is the expensive part of a round. */
const AGAIN_MS = 2_000;

type Job = Pick<JobView, 'id' | 'kind' | 'state' | 'finding'>;

interface Campaign {
  readonly id: string;
  readonly state: string;
}

interface Plan {
  readonly allowed: boolean;
  readonly findings: readonly Finding[];
  readonly steps: readonly { readonly name: string }[];
}

interface Cluster {
  readonly state: string;
  readonly nodes: readonly { readonly leftovers?: unknown }[];
}

const itemsOf = async <Item>(client: Client, path: string): Promise<Item[]> =>
  (await client.get<{ items: Item[] }>(path)).items;

export const jobsOf = (client: Client): Promise<Job[]> => itemsOf<Job>(client, '/v1/jobs');

/** Whether no job and no campaign is running. */
export const isIdle = async (client: Client): Promise<boolean> => {
  const work = [...(await itemsOf<Campaign>(client, '/v1/campaigns')), ...(await jobsOf(client))];
  return work.every(({ state }) => state !== 'queued' && state !== 'running');
};

/** The person on call once hosts and network work again, who uses only what Umpire offers. */
export class Operator {
  /** What had to be done. */
  readonly actions: string[] = [];
  readonly #site: Site;
  readonly #clusterId: string;
  readonly #round: Round;
  readonly #retried: string[] = [];

  constructor(site: Site, clusterId: string, round: Round) {
    this.#round = round;
    this.#site = site;
    this.#clusterId = clusterId;
  }

  /** @returns what is still wrong when the patience ends; nothing if the cluster is healthy */
  async recover(): Promise<string[]> {
    const deadline = performance.now() + PATIENCE_MS;
    // A node that cannot rejoin by itself is for Umpire to repair.
    await untilFormed(this.#site.nodes, REJOIN_MS).catch(() => undefined);
    for (;;) {
      const isBusy = !(await isIdle(this.#site.client));
      const problems = isBusy ? ['a job or a campaign is still running'] : await this.#act();
      if (problems.length === 0 || performance.now() > deadline) return problems;
      await pause(isBusy ? 300 : AGAIN_MS);
    }
  }

  /** Takes the next action, if there is one. @returns what is wrong now */
  async #act(): Promise<string[]> {
    const { client, nodes } = this.#site;
    const frozen = (await jobsOf(client)).find(({ state }) => state === 'frozen');
    if (frozen) return this.#resume(frozen);
    const stopped = (await itemsOf<Campaign>(client, '/v1/campaigns')).find(({ state }) => state === 'stopped');
    if (stopped) return this.#post('resume campaign', `/v1/campaigns/${stopped.id}/resume`, {});
    const cluster = await client.get<Cluster>(`/v1/clusters/${this.#clusterId}`);
    if (this.#round.operation === 'offboarding' && cluster.state !== 'onboarded')
      return cluster.nodes.some(({ leftovers }) => leftovers) ? this.#request('offboard') : hostProblems(nodes, false);
    const plan = await client.post<Plan>('/v1/jobs', { ...this.#job('reconcile'), dryRun: true });
    if (!plan.allowed) return plan.findings.filter(({ severity }) => severity === 'error').map(describe);
    if (plan.steps.length > 0) return this.#request('reconcile');
    const problems = await hostProblems(nodes, true);
    return problems.length > 0 ? problems : this.#voteProblems();
  }

  async #resume({ id, kind, finding }: Job): Promise<string[]> {
    const action = this.#retried.filter((retried) => retried === id).length < this.#round.retries ? 'retry' : 'abandon';
    this.#retried.push(id);
    const problems = await this.#post(`${action} ${kind}`, `/v1/jobs/${id}/${action}`, {});
    return [...problems, ...(finding ? [describe(finding)] : [])];
  }

  async #voteProblems(): Promise<string[]> {
    const { state, findings } = await this.#site.client.get<VoteView>(`/v1/clusters/${this.#clusterId}/vote`);
    return state === 'ok' ? [] : [`the vote is ${state}`, ...findings.map(describe)];
  }

  #job(kind: string): object {
    return { kind, clusterId: this.#clusterId, options: kind === 'reconcile' ? { acceptOddNodeRisk: true } : {} };
  }

  #request(kind: string): Promise<string[]> {
    return this.#post(kind, '/v1/jobs', this.#job(kind));
  }

  async #post(action: string, path: string, body: object): Promise<string[]> {
    const answer = await this.#site.client.ask('POST', path, body);
    if (answer.status >= 300) return [`${action} is refused: ${JSON.stringify(answer.body)}`];
    this.actions.push(action);
    return [`${action} is needed again and again`];
  }
}

const describe = ({ code, message }: Finding): string => `${code}: ${message}`;
