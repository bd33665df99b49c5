import { readFileSync } from 'node:fs';
import { evidenceFrom, reportIn } from '../../../src/guests/rules/evidence/read-report.ts';
import { actionOf } from '../../../src/guests/rules/prediction/predict.ts';
import { protectionOf, type Protection } from '../../../src/guests/rules/protection.ts';
import { instant } from '../../../src/kernel/time.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, type Target } from '../target.ts';

const AT = instant(1_800_000_000_000);
const [FIRST = '', SECOND = ''] = ['pve1', 'pve2'].map((node) =>
  readFileSync(new URL(`../../fixtures/guests/${node}.txt`, import.meta.url), 'utf8').trim(),
);
const seeds = textSeeds(
  [FIRST],
  ['=', ',', ' invalid=1', ' time=999999999999999', '__proto__', 'constructor', '-', '?'],
);

const predicted = (text: string): Protection | null => {
  const reports = [text, SECOND].map((one) => reportIn(one, AT)).filter((report) => typeof report !== 'string');
  const read = evidenceFrom(reports, 2);
  const failure = { down: ['pve1'], quorate: ['pve2'] };
  return read && protectionOf({ ...read.evidence, ...read.figures, readAt: AT }, [failure], [], AT);
};

const guests: Target<string, Protection | null> = {
  name: 'guests',
  weight: 1,
  draw: (chance) => mutatedText(FIRST, chance, seeds),
  read: predicted,
  takes: (protection) => protection !== null,
  judge: (text, protection) => {
    const { predictions = [] } = protection ?? {};
    const has = (pattern: string): boolean => new RegExp(`^${pattern}( |$)`, 'm').test(text);
    const restarting = predictions.filter(({ outcome }) => outcome.startsWith('restarts')).map(({ guest }) => guest.id);
    const commands = predictions.flatMap((prediction) => actionOf(prediction)?.command ?? []);
    return firstViolation(
      ['a report without its end', () => protection === null || text.endsWith('\nend')],
      ['a guest that is not there', () => predictions.every(({ guest }) => has(`guest ${guest.id}`))],
      ['a restart without HA', () => restarting.every((id) => has(`resource ${id}`))],
      ['a restart with an unknown setting', () => !restarting.some((id) => has(`need ${id} key=\\S+ kind=unknown$`))],
      ['a name that is not plain text', () => predictions.every(({ guest }) => /^\w[\w.-]*$/.test(guest.name ?? 'a'))],
      [
        'a command with more than paths',
        () => commands.every((one) => /^mv [\w./-]+ [\w./-]+ (&& \w+ unlock \d+ )?&& \w+ start \d+$/.test(one)),
      ],
    );
  },
};

export const guestTargets: readonly Target[] = [guests];
