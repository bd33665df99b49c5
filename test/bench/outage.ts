import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { z } from 'zod';
import { SECOND_MS } from '../../src/kernel/time.ts';
import { stayOnLastCore } from './fleet-load/cores.ts';
import { requireBuild } from './fleet-load/measured-service.ts';
import { GOALS, missedGoals, readingsPerMinute, timesOf } from './outage/goals.ts';
import { PROVIDER_RECEIVERS } from './outage/receivers.ts';
import { runOutage, type Figures } from './outage/run-outage.ts';
import { FAULTS } from './outage/world.ts';

/*
 * One dead or rebooting arbiter, or Umpire's own lost uplink, from beginning to end: `npm run build && npm run bench -- outage
 * [--fault arbiter,reboot,uplink] [--clusters 30,300,3000] [--seconds 360] [--profile]`. The built service has its default settings and one core.
 * Each customer has its own qnetd, and no node has an agent. See docs/explanation/sizing.md.
 */
const { values } = parseArgs({
  options: {
    fault: { type: 'string', default: FAULTS.join() },
    clusters: { type: 'string', default: '30,300,3000' },
    // Longer than the five minutes after which alerts are updated and `vote_at_risk` opens.
    seconds: { type: 'string', default: '360' },
    profile: { type: 'boolean', default: false },
  },
});
const count = z.coerce.number().int().positive();
const CHOSEN = z.array(z.enum(FAULTS)).parse(values.fault.split(','));
const SIZES = z.array(count).parse(values.clusters.split(','));
const OUTAGE_MS = count.parse(values.seconds) * SECOND_MS;
const RESULT = 'bench-results/outage.json';

const print = (figures: Figures, missed: readonly string[]): void => {
  for (const receiver of [...PROVIDER_RECEIVERS, 'customer' as const]) {
    const times = timesOf(figures, receiver);
    console.log(
      `  ${receiver}: ${times.length} messages`,
      times
        .slice(0, 5)
        .map((seconds) => `${seconds} s`)
        .join(', '),
    );
  }
  console.log(`  readings of each node while it waits: ${readingsPerMinute(figures)} a minute`);
  console.log(`  incidents: ${figures.incidents}, alerts: ${JSON.stringify(figures.alerts)}`);
  console.log(missed.length === 0 ? '  all goals are met' : `  missed: ${missed.join('; ')}`);
};

requireBuild();
stayOnLastCore();
mkdirSync('bench-results', { recursive: true });
const runs: (Figures & { readonly missed: readonly string[] })[] = [];
for (const fault of CHOSEN)
  for (const clusters of SIZES) {
    console.log(`${fault}, ${clusters} clusters`);
    const outageMs = fault === 'reboot' ? GOALS.silentSeconds * SECOND_MS : OUTAGE_MS;
    const figures = await runOutage({ fault, clusters, outageMs, profile: values.profile });
    const missed = missedGoals(figures);
    print(figures, missed);
    runs.push({ ...figures, missed });
    writeFileSync(RESULT, `${JSON.stringify({ goals: GOALS, runs }, null, 2)}\n`);
    if (missed.length > 0) process.exitCode = 1;
  }
