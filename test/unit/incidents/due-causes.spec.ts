import { expect, it } from 'vitest';
import { KEYS } from '../../../src/diagnosis/rules/cause.ts';
import { statusOf } from '../../../src/incidents/rules/due-causes.ts';
import type { Sighting } from '../../../src/incidents/rules/sighting.ts';

const key = KEYS.site('bakery');

const blocked = (name: string): Sighting =>
  ({
    id: name,
    key,
    clusterId: name,
    since: 0,
    timers: [{ kind: 'interruption', host: `${name}-1`, code: 'port_blocked', since: 0 }],
    assessment: { key, causes: [{ code: 'port_blocked', key, culprits: [`${name}-1`], action: null }] },
  }) as unknown as Sighting;

it('the nodes of a site are named in one order, whichever cluster was read last', () => {
  const sightings = [blocked('duo'), blocked('pair')];
  for (const order of [sightings, sightings.toReversed()])
    expect(statusOf(order)).toMatchObject({ causes: [{ culprits: ['duo-1', 'pair-1'] }] });
});
