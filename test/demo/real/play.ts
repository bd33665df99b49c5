import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { Client, type Finding } from '../../e2e/client.ts';
import { Inventory } from '../../e2e/inventory.ts';
import { callIn } from '../../e2e/site-access.ts';
import { Lab, type LabCluster } from '../../lab/lab.ts';
import { LabPaths, ROOTS_DIRECTORY } from '../../lab/paths.ts';
import type { Progress } from '../../lab/progress.ts';
import { installLab } from '../../machine/packages.ts';
import { runAndTell, type Following } from './follow-job.ts';
import { ServiceInLab } from './service-in-lab.ts';
import { guestsLine, installGuests } from './guests.ts';
import { tryNext } from './try-next.ts';
import { dashboardAt, type Demo } from '../setting.ts';
import { voteTable } from '../vote-table.ts';
import { untilAllAreOk, watchVotes, type Clusters } from '../votes.ts';

/** Stands behind a router that lets nothing in, so its nodes call in. */
const SITE = 'office';
/** Runs the lab's imitation of Proxmox VE. */
const WITH_GUESTS = 'duo';
/** Onboarding the cluster of three requires accepting the risk of an odd node count. */
const CLUSTERS = [`${WITH_GUESTS}:2:pve`, 'quad:4', 'trio:3', `${SITE}:2:nat`];
const OPTIONS: Readonly<Record<string, Record<string, unknown>>> = { trio: { acceptOddNodeRisk: true } };
const LAB = process.env['UMPIRE_LAB'] ?? 'demo';

interface Stage {
  readonly lab: Lab;
  readonly service: ServiceInLab;
  readonly client: Client;
  readonly token: string;
}

/**
 * Runs the demo from an empty machine to the votes of all clusters, then keeps running until `stop` fires.
 * @throws Error that says what failed; the reason of `stop` when that came first
 */
export const play = async (demo: Demo): Promise<void> => {
  await prepare(demo);
  demo.cleanup.defer(() => demo.say(`"npm run lab -- uninstall" removes the root trees in ${ROOTS_DIRECTORY}`));
  const stage = await setStage(demo);
  try {
    await perform(demo, stage);
  } catch (failure) {
    // Report that the service died rather than the unanswered request. Its exit may be noticed a moment later.
    await pause(300);
    throw stage.service.fault === null ? failure : new Error(stage.service.fault, { cause: failure });
  }
};

const perform = async (demo: Demo, stage: Stage): Promise<void> => {
  if (!demo.once) demo.show(`\nWatch it in the dashboard: ${dashboardAt(stage.service.url, stage.token)}\n`);
  demo.say(`starting guests on ${WITH_GUESTS}`);
  await installGuests(stage.lab.cluster(WITH_GUESTS));
  const clusters = await onboardAll(demo, stage);
  demo.show(`\n${voteTable(await untilAllAreOk(stage.client, clusters, demo.stop))}\n`);
  demo.show(`${WITH_GUESTS}: ${await guestsLine(stage.client, clusters.get(WITH_GUESTS) ?? '')}\n`);
  if (demo.once) return;
  const { service, token } = stage;
  const cluster = { name: WITH_GUESTS, id: clusters.get(WITH_GUESTS) ?? '' };
  demo.show(tryNext({ lab: LAB, url: service.url, token, logFile: service.logFile, cluster, site: SITE }));
  await keepShowing(demo, stage, clusters);
};

/** Checks the lab's name, and builds the hosts' root tree if necessary. */
const prepare = async ({ say, stop }: Demo): Promise<void> => {
  if (existsSync(new LabPaths(LAB).run)) {
    const down = `UMPIRE_LAB=${LAB} npm run lab -- down`;
    throw new Error(`a lab named ${LAB} already exists, probably from another demo; remove it with: ${down}`);
  }
  const obstacle = await installLab(say);
  stop.throwIfAborted();
  if (obstacle !== null) throw new Error(obstacle);
};

/** Brings up the hosts and the service between them. */
const setStage = async ({ say, stop, cleanup }: Demo): Promise<Stage> => {
  say(`booting an arbiter and the nodes of ${CLUSTERS.map((spec) => spec.split(':')[0]).join(', ')}`);
  const lab = await Lab.up({ name: LAB, clusters: CLUSTERS, arbiter: 'fresh', progress: say });
  cleanup.defer(async () => {
    say('removing the hosts');
    await lab.down();
  });
  stop.throwIfAborted();
  const token = randomBytes(24).toString('base64url');
  const service = await ServiceInLab.start(lab, token);
  cleanup.defer(async () => {
    say('stopping the service');
    await service.stop();
  });
  say(`Umpire listens: ${service.url}`);
  stop.throwIfAborted();
  return { lab, service, client: new Client(service.url, token), token };
};

/** Registers everything as an MSP would, prepares the arbiter and onboards one cluster after the other. */
const onboardAll = async ({ say, stop }: Demo, { lab, client, token }: Stage): Promise<Clusters> => {
  const hostNames = new Map(lab.allHosts.map(({ address, name }) => [address, name]));
  const following: Following = { token, say, stop, hostNames };
  const inventory = await Inventory.begin(client, lab, { isolation: 'per-customer' });
  say('registered: a customer, an SSH login, the arbiter');
  const { arbiterId, customerId } = inventory;
  const preparation = { kind: 'prepare-arbiter', arbiterId, options: { customerId } };
  await runAndTell(client, 'prepare-arbiter', preparation, following);
  const clusters = new Map<string, string>();
  for (const cluster of lab.clusters) {
    stop.throwIfAborted();
    const { name } = cluster;
    const clusterId = await (name === SITE ? invite(client, inventory, cluster, say) : inventory.register(name));
    const request = { kind: 'onboard', clusterId, options: OPTIONS[name] ?? {} };
    await tellPlan(client, name, request, say);
    await runAndTell(client, `onboard ${name}`, request, following);
    clusters.set(name, clusterId);
  }
  return clusters;
};

/** @returns the id of the cluster, registered through the tunnels of its nodes */
const invite = async (
  client: Client,
  { customerId, arbiterId }: Inventory,
  { name, nodes }: LabCluster,
  say: Progress,
): Promise<string> => {
  say(`${name} is behind a closed router: pasting an invitation command into each node's shell`);
  const access = await callIn(client, customerId, nodes);
  say(`${nodes.map((node) => node.name).join(' and ')} have connected`);
  return (await client.post<{ id: string }>('/v1/clusters', { customerId, arbiterId, ...access })).id;
};

interface PlanView {
  readonly steps: readonly unknown[];
  readonly findings: readonly Finding[];
}

/** Prints what an onboarding would do and what it warns of, before anything is touched. */
const tellPlan = async (
  client: Client,
  name: string,
  request: Record<string, unknown>,
  say: Progress,
): Promise<void> => {
  const { steps, findings } = await client.post<PlanView>('/v1/jobs', { ...request, dryRun: true });
  const accepted = OPTIONS[name] === undefined ? '' : `, requested with ${JSON.stringify(OPTIONS[name])}`;
  say(`onboard ${name}: ${steps.length} steps planned${accepted}`);
  for (const { severity, message } of findings) if (severity !== 'info') say(`  ${severity}: ${message}`);
};

/** Shows the table again whenever anything in it has changed. */
const keepShowing = async ({ say, show, stop }: Demo, { client }: Stage, clusters: Clusters): Promise<void> => {
  let shown: string | undefined;
  for await (const votes of watchVotes(client, clusters, stop)) {
    const table = voteTable(votes);
    if (shown !== undefined && table !== shown) {
      say('the votes have changed');
      show(`${table}\n`);
    }
    shown = table;
  }
};
