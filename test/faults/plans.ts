import { until } from '../lab/waiting.ts';
import { partOf, type KindPlan } from './cell.ts';
import { KINDS, type JobKindRow } from './kinds.ts';
import { SETTLES_MS, type Lane } from './lane.ts';

/** The steps of these kinds of jobs on every shape among these lanes, as their services plan them. */
export const plansOf = async (
  lanes: readonly Lane[],
  say: (line: string) => void,
  kinds: readonly string[] = KINDS.map(({ kind }) => kind),
): Promise<KindPlan[]> => {
  const ofEachShape = lanes.filter((lane, index) => lanes.findIndex(({ shape }) => shape === lane.shape) === index);
  const plans = (await Promise.all(ofEachShape.map((lane) => plansOn(lane, kinds)))).flat();
  for (const { kind, shape, rows } of plans) say(`${kind} on ${shape}: ${rows.length} steps`);
  return plans;
};

const plansOn = async (lane: Lane, kinds: readonly string[]): Promise<KindPlan[]> => {
  const plans: KindPlan[] = [];
  const onLane = KINDS.filter(({ on }) => (on === 'arbiter') === (lane.shape.nodes === 0));
  for (const row of onLane.filter(({ kind }) => kinds.includes(kind))) {
    await lane.bring(row.from);
    await lane.run(row.damage?.cause);
    plans.push(await planOf(lane, row));
    await lane.run(row.damage?.repair);
  }
  return plans;
};

const PATIENCE = { withinMs: SETTLES_MS, everyMs: 2_000 };

interface DryRun {
  readonly findings: readonly object[];
  readonly steps: readonly { readonly name: string; readonly subject: string; readonly lasting: boolean }[];
}

const planOf = async (lane: Lane, row: JobKindRow): Promise<KindPlan> => {
  await lane.service();
  const dryRun = async () => lane.client.post<DryRun>('/v1/jobs', { ...(await lane.jobOf(row)), dryRun: true });
  await until('there is a plan', async () => (await dryRun()).steps.length > 0, PATIENCE).catch(() => undefined);
  const { steps, findings } = await dryRun();
  if (steps.length === 0) throw new Error(`no step of ${row.kind} on ${lane.name}: ${JSON.stringify(findings)}`);
  const rows = steps.map(({ name, subject, lasting }) => ({
    step: name,
    part: partOf(subject, lane.name, lane.nodeAddresses),
    lasting,
  }));
  return { kind: row.kind, shape: lane.shape.name, rows, ...(row.damage && { ways: ['undo'] }) };
};
