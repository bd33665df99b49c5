import { Imposter } from './imposter.ts';
import { lists, SOON, visits, type Scene, type Situation } from './situation.ts';

const OPTIONS = '/etc/default/corosync-qnetd';

/** Brings qnetd back and makes every device reconnect at once, which otherwise takes up to ten seconds. */
const comeBack = async ({ arbiter: host, lab }: Scene, line: string): Promise<void> => {
  await host.run(line);
  const nodes = lab.clusters.flatMap(({ nodes: own }) => own);
  await Promise.all(nodes.map((node) => node.run('systemctl restart corosync-qdevice')));
};

/** Situations that arise on the arbiter. */
export const OF_THE_ARBITER: readonly Situation[] = [
  {
    name: 'qnetd accepts clients without TLS again, and a stranger claims to be a node',
    ...plainly(),
    fact: lists(/Node ID 3:/),
    states: ['at-risk'],
    findings: ['unexpected_client', 'arbiter_accepts_plaintext'],
    ofArbiter: ['unexpected_client', 'client_not_verified', 'arbiter_accepts_plaintext'],
    alerts: ['imposter', 'imposter@arbiter', 'arbiter_degraded@arbiter'],
    withinS: SOON,
  },
];

/** An edit of qnetd's options lets an unauthorised client in. */
function plainly(): Pick<Situation, 'cause' | 'heal'> {
  const stranger = visits(({ cluster, arbiter: host }) => Imposter.withoutTls(cluster.name, 3, host));
  let before = '';
  return {
    cause: async (scene) => {
      before = await scene.arbiter.readFile(OPTIONS);
      await scene.arbiter.writeFile(OPTIONS, 'COROSYNC_QNETD_OPTIONS="-s on"\n');
      await scene.arbiter.run('systemctl restart corosync-qnetd');
      await stranger.cause(scene);
    },
    heal: async (scene) => {
      await stranger.heal(scene);
      await scene.arbiter.writeFile(OPTIONS, before);
      await comeBack(scene, 'systemctl restart corosync-qnetd');
    },
  };
}
