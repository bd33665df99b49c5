import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent as HttpAgent, request, type IncomingMessage } from 'node:http';
import { MINUTE_MS } from '../../../src/kernel/time.ts';
import { randomTokenSecret, randomUUIDv7 } from '../../../src/platform/crypto/random.ts';
import { hashToken } from '../../../src/platform/crypto/token-hash.ts';
import type { SimulatedFleet } from '../../fleet/fleet.ts';
import type { Sections } from '../../fleet/host.ts';
import { openStored } from '../harness/measured-service.ts';
import { inserterOf, type Row } from '../harness/seed.ts';

const TICK_MS = 25;
const CONNECTIONS = 128;
/** A prime, so that every node has its turn, and neighbours do not report one after the other. */
const STRIDE = 7_919;

interface Agent {
  readonly path: string;
  readonly token: string;
  readonly read: () => Sections;
}

/** The agents of all nodes, each reporting once a minute at its own offset, over connections that stay open. */
export class Agents {
  sent = 0;
  readonly failures = new Set<string>();
  readonly #agents: Agent[] = [];
  /** Uses its connections in turn. Otherwise one may be idle for so long that the service closes it just as it is used again. */
  readonly #http = new HttpAgent({ keepAlive: true, maxSockets: CONNECTIONS, scheduling: 'fifo' });
  readonly #underWay = new Set<Promise<unknown>>();
  #timer?: NodeJS.Timeout;

  /** Gives each node of a seeded fleet a token. */
  constructor(dataDirectory: string, fleet: SimulatedFleet) {
    using file = openStored(dataDirectory);
    const insert = inserterOf(file);
    const find = file.prepare<[string], Row>(
      'SELECT id AS node_id, cluster_id, customer_id FROM nodes WHERE address = ?',
    );
    file.exec('BEGIN');
    for (const cluster of fleet.clusters)
      for (const node of cluster.nodes) {
        const id = randomUUIDv7();
        const token = `ump_${id}_${randomTokenSecret().reveal()}`;
        const owners = find.get(node.address) ?? assert.fail();
        insert('agent_tokens', { id, ...owners, secret_hash: hashToken(token), sequence: 0, created_at: 0 });
        const path = `/v1/clusters/${String(owners['cluster_id'])}/readings`;
        this.#agents.push({ path, token, read: () => cluster.toolsOf(node) });
      }
    file.exec('COMMIT');
  }

  begin(url: string): void {
    const begunAt = performance.now();
    const isDue = (): boolean => begunAt + (this.sent * MINUTE_MS) / this.#agents.length <= performance.now();
    this.#timer = setInterval(() => {
      // An agent writes its report when it has a connection, not before.
      while (isDue() && this.#underWay.size < CONNECTIONS) {
        const sending: Promise<unknown> = this.#sendNext(url)
          .catch((thrown: Error) => this.failures.add(thrown.message))
          .finally(() => this.#underWay.delete(sending));
        this.#underWay.add(sending);
      }
    }, TICK_MS);
  }

  /** Stops sending, and waits for every answer. */
  async end(): Promise<void> {
    clearInterval(this.#timer);
    await Promise.all(this.#underWay);
    this.#http.destroy();
  }

  async #sendNext(url: string): Promise<void> {
    const { length } = this.#agents;
    const { path, token, read } = this.#agents[(this.sent * STRIDE) % length] ?? assert.fail();
    const sequence = Math.floor(this.sent / length) + 1;
    this.sent += 1;
    const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
    const sending = request(url + path, { agent: this.#http, method: 'POST', headers });
    sending.end(JSON.stringify({ sequence, sentAt: new Date().toISOString(), tools: read() }));
    const [response] = (await once(sending, 'response')) as [IncomingMessage];
    await once(response.resume(), 'end');
    if (response.statusCode !== 204) throw new Error(`status ${response.statusCode}`);
  }
}
