import { drainFacts, type DrainFacts } from '../../../src/corosync/facts/drain-facts.ts';
import { readSections, section } from '../../../src/corosync/facts/sections.ts';
import { NONCE, report, told } from '../../unit/corosync/facts/frames.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, type Target } from '../target.ts';

const ID = '01900000-0000-7000-8000-000000000001';
const SERVICE = '"vm:100":{"node":"pve1","state":"started","running":1}';
const SOUND = report({
  bootId: told(`${ID}\n`),
  lockMark: told(`${ID} pve1\n`),
  work: told('command 101\nguest 100\nguest 101\nlocked 101\nrunning 100\ntask qmigrate\nha agent-lock\nend\n'),
  haManager: told(`{"timestamp":1800000000,"node_status":{"pve1":"online"},"service_status":{${SERVICE}}}`),
  haNode: told(
    '{"timestamp":1800000000,"mode":"active","results":{"a":{"sid":"vm:100","state":"migrate","exit_code":1}}}',
  ),
  clock: told('1800000000000000000\n'),
});
const seeds = textSeeds([SOUND], ['null', '[]', '{"toString":1}', '"__proto__"', 'end', 'running 1']);

const drain: Target<string, DrainFacts | null> = {
  name: 'drain',
  weight: 1,
  draw: (chance) => mutatedText(SOUND, chance, seeds),
  read: (text) => drainFacts(readSections(text, NONCE), 'pve1', true),
  takes: (facts) => facts !== null,
  judge: (text, facts) => {
    if (!facts) return null;
    const work = section(readSections(text, NONCE), 'work').stdout.trim();
    const running = new Set(work.match(/(?<=^running )\d+/gm)?.map(Number));
    return firstViolation(
      ['a list without its end', () => work.endsWith('end')],
      ['other guests than those that run', () => running.symmetricDifference(new Set(facts.running)).size === 0],
      ['a boot id that is not there', () => text.includes(facts.bootId)],
      ['a name that is not plain text', () => /^[\w.:-]+$/.test(facts.mark?.node ?? 'none')],
    );
  },
};

export const drainTargets: readonly Target[] = [drain];
