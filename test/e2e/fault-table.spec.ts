import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { inSlice } from '../runner/slice.ts';
import { startMailServer } from '../unit/platform/mail/mail-server.ts';
import { CLUSTER_FAULTS } from './fault-table/cluster-faults.ts';
import { EXPIRY } from './fault-table/expiry.ts';
import type { Fault, Scene } from './fault-table/fault.ts';
import { onboardFleet, shortenDelays } from './fault-table/fleet.ts';
import { ARBITER_NAME, OnCall } from './fault-table/on-call.ts';
import { Trial } from './fault-table/trial.ts';
import { WIDE_FAULTS } from './fault-table/wide-faults.ts';
import { describeWorld, stepsOf, type WorldOptions } from './world.ts';

const mail = await startMailServer();

const OPTIONS: WorldOptions = {
  arbiterName: ARBITER_NAME,
  main: new URL('./timely-service.ts', import.meta.url).pathname,
  listener: () => undefined,
  env: {
    WITHOUT_RENEWALS: 'yes',
    UMPIRE_NODES_EVERY_SECONDS: '10',
    UMPIRE_WEBHOOK_ALLOW: '127.0.0.0/8',
    UMPIRE_SMTP_URL: `smtp://127.0.0.1:${mail.port}`,
    UMPIRE_MAIL_FROM: 'umpire@msp.example',
  },
};

const tagsOf = ({ quick }: Fault): string[] => (quick ? [] : ['thorough']);

describeWorld('One cause is one incident, with one sentence and a command that ends it', OPTIONS, (world) => {
  const results: string[] = [];
  let scenes: ReadonlyMap<string, Scene>;
  let onCall: OnCall;

  const sceneOf = (name: string): Scene => scenes.get(name) ?? expect.fail(`there is no cluster ${name}`);
  const trialOfAll = (): Trial => new Trial(onCall, sceneOf('duo'), [...scenes.values()]);

  const run = async (trial: Trial, fault: Fault): Promise<void> => {
    const { what, action } = await trial.run(fault);
    results.push(`${fault.name}\n    ${what}\n    ${action?.command ?? '(by hand)'}\n`);
  };

  beforeAll(async () => {
    const { lab, client } = world();
    await shortenDelays(client);
    onCall = await OnCall.subscribe(lab, client, mail);
    scenes = await onboardFleet(world());
  });

  afterAll(async () => {
    process.stdout.write(results.join(''));
    await onCall?.leave();
    await mail.close();
  });

  describe.concurrent.each(Object.entries(CLUSTER_FAULTS))('in the cluster %s:', (name, faults) => {
    for (const fault of inSlice(faults))
      it(fault.name, { concurrent: false, tags: tagsOf(fault) }, () =>
        run(new Trial(onCall, sceneOf(name), [sceneOf(name)]), fault),
      );
  });

  describe('beyond one cluster:', () => {
    for (const fault of inSlice(WIDE_FAULTS)) it(fault.name, { tags: tagsOf(fault) }, () => run(trialOfAll(), fault));
  });

  const moveAndOffboard = async (): Promise<void> => {
    const { client, inventory } = world();
    const alerts = async () => (await client.get<{ items: unknown[] }>('/v1/alerts?limit=500')).items;
    const prepared = await inventory.prepareArbiter('shared');
    expect(prepared.state, stepsOf(prepared)).toBe('done');
    await trialOfAll().untilWell();
    const before = await alerts();
    await onCall.follow({ command: 'umpire move pair --to shared', hosts: [] });
    await trialOfAll().untilWell();
    await onCall.follow({ command: 'umpire offboard pair', hosts: [] });
    // Alerts are evaluated in order, so once a later fault has come and gone, none is still to come.
    const [later] = CLUSTER_FAULTS['duo'] ?? [];
    const { clusterId } = sceneOf('duo');
    await new Trial(onCall, sceneOf('duo'), [sceneOf('duo')]).run(later ?? expect.fail('duo has no fault'));
    const opened = (await alerts()).slice(0, -before.length || undefined);
    expect(opened).toEqual(opened.map(() => expect.objectContaining({ clusterId })));
  };

  /** These leave the fleet changed. */
  const lastRows = [
    ['no alert opens for a planned move and a planned off-boarding', moveAndOffboard],
    [EXPIRY.name, () => run(new Trial(onCall, sceneOf('pve'), [sceneOf('pve')]), EXPIRY)],
  ] as const;
  for (const [name, row] of inSlice(lastRows)) it(name, { tags: ['thorough'] }, row);
});
