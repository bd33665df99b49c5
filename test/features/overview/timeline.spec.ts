import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ClusterEvent, Incident, Timeline } from '../../../client/umpire.ts';
import { instant } from '../../../src/kernel/time.ts';
import { User } from '../../cli/user.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { onEachDatabasePreferringPostgres } from '../each-database.ts';
import { putEvent } from '../vote-rows.ts';
import { playEventfulDay, type EventfulDay } from './eventful-day.ts';

onEachDatabasePreferringPostgres('the past', (start) => {
  let app: EventfulDay;
  let user: User;
  beforeAll(async () => {
    app = await playEventfulDay(start);
    user = new User({ UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN });
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
  });

  const timelineOf = async (id: string, agent = app.admin): Promise<Timeline> =>
    (await agent.get(`/v1/incidents/${id}/timeline`).expect(200)).body;
  const tokenOf = async (scope: string, customerId?: string) =>
    app.as((await app.tokenFor({ scopes: [scope], customerId })).token);
  const recipientsIn = ({ items }: Timeline) => [
    ...new Set(items.flatMap(({ message }) => (message ? [message.recipient] : []))),
  ];
  /** The cells of each row, without the times. */
  const cellsOf = async (...args: string[]): Promise<string[]> => {
    const { out, err, exitCode } = await user.run('history', ...args);
    expect(exitCode, err).toBe(0);
    const lines = out.replace(/(\d{4}-\d\d-\d\dT)?\d\d:\d\d:\d\dZ/g, 'T').split('\n');
    return lines.filter(Boolean).map((line) => line.trim().replace(/ {2,}/g, '|'));
  };

  describe('of an incident', () => {
    it('has the changes, the messages, what people did and the jobs of its time, and nothing else', async () => {
      expect(await cellsOf(app.crashId)).toEqual([
        `Bakery/duo: duo-2.example is down. (incident ${app.crashId})`,
        'AT|SOURCE|WHAT',
        "T|journal|duo-2.example crashed, was reset or lost power. The arbiter's vote kept the cluster running. It began by T at the latest.",
        'T|check|Umpire found: A message. A message.',
        'T|umpire|The incident was opened.',
        'T|umpire|Message to NOC chat: delivered.',
        'T|umpire|Message to account manager: delivered.',
        'T|umpire|Message to shop: not delivered yet.',
        'T|umpire|first admin token took the incident.',
        'T|umpire|Note by first admin token: Jens is on his way',
        'T|umpire|first admin token linked the ticket psa T-2042.',
        'T|umpire|first admin token muted the incident until T.',
        'T|umpire|anna started the job "verify".',
        'T|umpire|The job "verify" ended: undone.',
        'T|journal|duo-2.example was back in the cluster.',
        'T|check|Umpire found the vote ok.',
        'T|umpire|The incident was resolved.',
        'T|umpire|"Resolved" message to NOC chat: delivered.',
        'T|umpire|"Resolved" message to account manager: delivered.',
        'T|umpire|"Resolved" message to shop: not delivered yet.',
      ]);
      expect(JSON.stringify(await timelineOf(app.crashId))).not.toMatch(/s3cr3t|127\.0\.0\.1:|[Mm]ill/);
    });

    it('shows the provider what happened at the arbiter, and to the clusters of all customers', async () => {
      expect((await cellsOf(app.arbiterOutageId)).filter((line) => !/message to/i.test(line)).slice(1)).toEqual([
        'AT|SOURCE|NAME|WHAT',
        "T|check|Bakery/duo|The arbiter's vote was missing.",
        "T|check|Mill/mill|The arbiter's vote was missing.",
        'T|check|Umpire cannot reach arbiter north.',
        'T|umpire|The incident was opened.',
        'T|umpire|first admin token took the incident.',
        'T|umpire|first admin token linked the ticket psa T-7.',
        'T|umpire|anna started the job "test-arbiter".',
        'T|umpire|The job "test-arbiter" ended: done.',
        "T|check|Bakery/duo|The arbiter's vote was back.",
        "T|check|Mill/mill|The arbiter's vote was back.",
        'T|check|Resolved: Umpire cannot reach arbiter north.',
        'T|umpire|The incident was resolved.',
      ]);
    });

    it('shows a customer only its own clusters and receivers, and nothing that the provider did', async () => {
      const bakery = await tokenOf('admin', app.customerId);
      const timeline = await timelineOf(app.arbiterOutageId, bakery);
      expect(timeline.items.map(({ kind }) => kind).join(' ')).toBe(
        'event.began vote.changed incident.opened message event.ended vote.ok incident.resolved message',
      );
      expect(recipientsIn(timeline)).toEqual(['shop']);
      const hidden = [app.mill.clusterId, app.mill.customerId, 'mill', 'north', 'T-7'];
      expect(JSON.stringify(timeline)).not.toMatch(new RegExp(hidden.join('|'), 'i'));
      expect(recipientsIn(await timelineOf(app.crashId, bakery))).toEqual(['shop']);
      await (await tokenOf('admin', app.mill.customerId)).get(`/v1/incidents/${app.crashId}/timeline`).expect(404);
    });

    it('names the receivers only to those who may list them', async () => {
      expect(recipientsIn(await timelineOf(app.crashId, await tokenOf('read')))).toEqual([null]);
    });
  });

  describe('in umpire history', () => {
    it('has each event once, with its true times, its source and whether a message was sent', async () => {
      expect(await cellsOf('duo')).toEqual([
        'NAME|SINCE|LASTED|MESSAGE|SOURCE|WHAT',
        "Bakery/duo|T to T|3 min 24 s to 3 min 32 s|sent|journal|duo-2.example crashed, was reset or lost power. The arbiter's vote kept the cluster running.",
        "Bakery/duo|T|5 min|sent|check|The arbiter's vote was missing. The arbiter north does not answer.",
        'Bakery/duo|T|1 min 8 s|none|journal|The cluster lost quorum.',
      ]);
      expect((await cellsOf('duo', '--since', '1h')).slice(1)).toEqual([expect.stringContaining('lost quorum')]);
    });

    it('prints JSON, and CSV with the columns of the table first', async () => {
      const { items, events } = await user.json<{ items: Incident[]; events: ClusterEvent[] }>('history', 'duo');
      expect(items.map(({ id }) => id)).toEqual([app.crashId, app.arbiterOutageId]);
      expect(events.map(({ kind }) => kind)).toEqual(['node_down', 'no_vote', 'no_quorum']);
      const [heading, crash] = await cellsOf('duo', '--csv');
      expect(heading).toBe('name,since,lasted,message,source,what,since at the latest,incident');
      expect(crash).toMatch(new RegExp(`^Bakery/duo,T,.*,sent,journal,.*,T,${app.crashId}$`));
    });

    it('shows the timelines of all listed incidents', async () => {
      const each = [...(await cellsOf(app.crashId)), ...(await cellsOf(app.arbiterOutageId))];
      expect(await cellsOf('duo', '--timeline')).toEqual(each);
    });

    it('tells a customer from the cluster that is named after it, and takes the id of a cluster', async () => {
      await app.cluster('bakery');
      expect(await cellsOf('Bakery')).toEqual(await cellsOf(app.clusterId));
      for (const name of ['bakery', 'Bakery/bakery']) expect(await cellsOf(name)).toEqual([]);
    });
  });

  it('of an arbiter is bounded, and still has a loss of quorum', async () => {
    const [, began] = (await timelineOf(app.arbiterOutageId)).items;
    const at = (ms: number) => instant(Date.parse(began?.at ?? '') + ms);
    for (let number = 1; number <= 60; number += 1)
      await putEvent(app, app.mill, { kind: 'no_vote', from: at(number), to: at(number + 1) });
    await putEvent(app, app.mill, { kind: 'no_quorum', from: at(90_000), to: at(99_000) });
    const { items, complete } = await timelineOf(app.arbiterOutageId);
    const kinds = items.flatMap(({ kind, event }) => (kind === 'event.began' ? [event?.kind] : []));
    expect([complete, kinds]).toEqual([false, [...Array(9).fill('no_vote'), 'no_quorum']]);
  });
});
