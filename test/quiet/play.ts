import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Lab } from '../lab/lab.ts';
import { incidentsSince, storeDatabase, storeJournals, storeQuorumJournals } from './evidence.ts';
import { LabFleet } from './lab-fleet.ts';
import { receiveMails } from './mailbox.ts';
import type { Plan } from './plan.ts';
import { Player } from './player.ts';
import type { PlayedEvent } from './record.ts';
import { isTrueRecord, scoresOf } from './score.ts';
import { rowOf } from './table.ts';
import { hasPassed, verdictsOf, type Verdict } from './verdict.ts';

/* Plays a plan inside the network of a lab, and writes `record.json` and the evidence: `play.ts PLAN DIRECTORY`. */

const [planText = '', directory = ''] = process.argv.slice(2);
const plan = JSON.parse(planText) as Plan;

const save = (): void => writeFileSync(join(directory, 'record.json'), JSON.stringify(player.record, null, 1));

const report = async (event: PlayedEvent): Promise<void> => {
  save();
  const number = player.record.events.indexOf(event);
  const verdict = verdictsOf(player.record, Date.now())[number] as Verdict;
  process.stdout.write(`${rowOf(verdict)}\n`);
  if (hasPassed([verdict])) return;
  process.stdout.write(`${await incidentsSince(fleet, event.startedAt)}\n`);
  const nodes = fleet.sites.find(({ customer }) => customer === event.customer)?.nodes ?? [];
  await storeJournals([fleet.server.host, fleet.second.host, ...nodes], directory, `event-${number}`);
};

const mailServer = await receiveMails((address, mail) => player.receive(address, mail));
const fleet: LabFleet = new LabFleet(await Lab.attach(), plan, mailServer.port);
const player: Player = new Player(fleet, report);
try {
  await player.playAll(plan);
  for (const [index, score] of scoresOf(player.record).entries())
    if (!isTrueRecord([score])) await storeQuorumJournals(fleet.sites[index]?.nodes ?? [], directory);
} finally {
  await mailServer.close();
  save();
  const isClean = hasPassed(verdictsOf(player.record, Date.now())) && isTrueRecord(scoresOf(player.record));
  if (!isClean) await storeDatabase(fleet, directory);
}
