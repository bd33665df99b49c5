import { describe, expect, it } from 'vitest';
import { ALERT_RULES } from '../../../src/alerts/rules/rule.ts';
import { STEPS } from '../../../src/changes/catalogue.ts';
import { FORMER_STEPS } from '../../../src/changes/engine/step.ts';
import { EFFECTS } from '../../../src/inventory/maintenance/rules/window.ts';
import { LINES } from '../../../src/kernel/findings/lines.ts';
import { VOTE_FINDING_CODES } from '../../../src/votes/rules/vote-finding.ts';
import { PROBLEMS } from '../../../src/guests/guests.schema.ts';
import { WARNINGS } from '../../../src/guests/rules/protection.ts';
import { words as french } from '../../../web/words/service/french.ts';
import { words as german } from '../../../web/words/service/german.ts';
import { read } from '../../architecture/house.ts';

const ODD_RISKS = ['qdevice_single_point_of_failure', 'last_node_overload', 'ceph_stops_without_majority'];

const texts = new Set([
  ...STEPS.flatMap(({ title, undoTitle }) => (undoTitle ? [title, undoTitle] : [title])),
  ...FORMER_STEPS.values().flatMap(({ title, undo }) => (undo ? [title, undo] : [title])),
  ...ALERT_RULES.map(({ why }) => why),
  ...Object.values({ ...WARNINGS, ...PROBLEMS, ...EFFECTS }),
]);
const codes = new Set([
  ...VOTE_FINDING_CODES,
  ...Object.keys(LINES),
  ...ODD_RISKS,
  'switches_to_lms',
  'takes_cluster_back',
]);

describe('the fixed texts of the service', () => {
  it('do not name a finding after the check that it has failed', () => {
    for (const words of [german, french]) {
      expect(words).toHaveProperty(['check:clock_right']);
      expect(words).not.toHaveProperty('clock_right');
    }
  });

  it.each(['de', 'fr'])('are all translated into %s', (language) => {
    const dictionary = JSON.parse(read(`web/words/service/${language}.json`)) as Record<string, string>;
    expect(new Set(Object.keys(dictionary))).toEqual(texts);
  });

  it.each(['de', 'fr'])('include the remedies about votes in %s', (language) => {
    const remedies = JSON.parse(read(`web/words/service/${language}-remedies.json`)) as Record<string, string>;
    expect(new Set(Object.keys(remedies))).toEqual(codes);
  });
});
