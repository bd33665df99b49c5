import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { alertRule } from '../../../src/alerts/rules/rule.ts';
import { settingsOf } from '../../../src/alerts/rules/settings.ts';
import { Cluster } from '../../../src/inventory/clusters/cluster.entity.ts';
import { startAlertsApp, type AlertsApp } from '../alerts/alerts-app.ts';
import { ARBITER_DOWN, Timeline } from '../alerts/timeline.ts';
import { ARBITER_AWAY, dark, found, reconnecting, silent, uncalled, type Vote } from '../alerts/troubled-votes.ts';

const REFUSED = 'ssh_authentication_failed';

describe('sites that do not answer', () => {
  let app: AlertsApp;
  let timeline: Timeline;

  beforeEach(async () => {
    app = await startAlertsApp();
    await app.pass(150);
    timeline = new Timeline(app);
  });
  afterEach(() => app.close());

  /** @returns what sets the vote of a new customer's only cluster */
  const site = async (name: string): Promise<(vote: Vote) => Promise<void>> => {
    const customerId = await app.customer(name);
    const id = await app.cluster(name);
    await app.database.write((tx) => tx.manager.update(Cluster, { id }, { customerId }));
    await app.vote({ customerId }, id);
    return (vote) => app.vote({ ...vote, customerId }, id);
  };
  const causes = async () => (await timeline.incidents()).map(({ diagnosis }) => diagnosis.cause).toSorted();

  it('one that is off is reported in time, although the switch of the only other one restarts', async () => {
    const mill = await site('mill');
    await timeline.play([90, dark('duo')]);
    await mill(dark('mill'));
    await timeline.play([80, dark('duo')]);
    await mill({});
    await timeline.play([30, dark('duo')]);
    expect(timeline.messages).toMatchObject([
      { second: 145, subject: expect.stringMatching(/^Bakery.*reach neither/) },
    ]);
  });

  it.each([
    ['the arbiter answers', {}, ['login_refused', 'site_dark']],
    ['the arbiter is off', ARBITER_DOWN, ['arbiter_down', 'login_refused', 'site_dark']],
  ])('a refused login is an answer, while %s', async (_, arbiter, expected) => {
    await (
      await site('mill')
    )(uncalled('mill', REFUSED));
    await timeline.play([180, dark('duo'), arbiter]);
    expect(await causes()).toEqual(expected);
  });

  it('an arbiter that refuses the login has answered too', async () => {
    const arbiter = { state: 'unreachable', findings: [found(REFUSED, 'north')] } as const;
    await timeline.play([180, silent('duo', ARBITER_AWAY), arbiter]);
    expect(await causes()).not.toContain('umpire_cut_off');
  });

  it('are one incident if they are five and all, because the arbiter that answers may be on the same server', async () => {
    for (const name of ['mill', 'farm', 'shop', 'inn']) await (await site(name))(dark(name));
    await timeline.play([180, dark('duo')]);
    expect(await causes()).toEqual(['umpire_cut_off']);
  });

  describe('while the arbiter has just timed out, and alerts open after 15 s', () => {
    const NOT_YET_SILENT: Vote = { state: 'unknown', presence: 'unknown', findings: [ARBITER_AWAY] };
    const SILENT = silent('duo', ARBITER_AWAY);
    let mill: (vote: Vote) => Promise<void>;

    beforeEach(async () => {
      for (const rule of ['vote_unknown', 'arbiter_unreachable'] as const) {
        const settings = { ...settingsOf(alertRule(rule)), afterSeconds: 15 };
        await app.admin.put(`/v1/alert-rules/${rule}`).send(settings).expect(200);
      }
      mill = await site('mill');
      await mill(NOT_YET_SILENT);
      await timeline.play([30, SILENT, ARBITER_DOWN]);
    });

    it('are no incident of the arbiter if the last one times out too', async () => {
      await mill(silent('mill', ARBITER_AWAY));
      await timeline.play([30, SILENT, ARBITER_DOWN]);
      expect(await causes()).toEqual(['umpire_cut_off']);
    });

    it('delay the incident of the arbiter until a minute has passed, if the last one still answers', async () => {
      await timeline.play([25, SILENT, ARBITER_DOWN]);
      expect(await causes()).not.toContain('arbiter_down');
      await timeline.play([15, SILENT, ARBITER_DOWN]);
      expect(await causes()).toContain('arbiter_down');
    });
  });

  it('have the same severity, whether or not a node was last seen without the vote', async () => {
    await timeline.play([180, dark('duo')]);
    await timeline.heal();
    await timeline.play([10, reconnecting('duo')], [180, dark('duo')]);
    const opened = timeline.messages.filter(({ event }) => event === 'incident.opened');
    expect(opened.map(({ subject }) => /\[\w+\]/.exec(subject)?.[0])).toEqual(['[error]', '[error]']);
  });
});
