import { rejoinFacts, type RejoinFacts } from '../../../src/changes/rules/jobs/rejoin.ts';
import { arbiterFacts, type ArbiterFacts } from '../../../src/corosync/facts/arbiter-facts.ts';
import { haState, nodeFacts, type HaState, type NodeFacts } from '../../../src/corosync/facts/node-facts.ts';
import type { HostFacts } from '../../../src/corosync/facts/host-facts.ts';
import { heardPortsOf, peerKeysOf, ringOf, type Ring } from '../../../src/corosync/facts/ring.ts';
import { readSections, section, type Sections } from '../../../src/corosync/facts/sections.ts';
import * as printed from '../../unit/corosync/tools/printed-tools.ts';
import { framed, NONCE } from '../../unit/corosync/facts/frames.ts';
import { ASKED_AT, RECORDED, recordedText } from '../../unit/corosync/facts/recorded.ts';
import { mutatedText, textSeeds } from '../mutate-text.ts';
import { firstViolation, pick, type Target } from '../target.ts';
import { judgeReading, quorum } from './tools.ts';

interface Look {
  readonly sections: Sections;
  readonly node: NodeFacts;
  readonly arbiter: ArbiterFacts;
}

const frames = ['out', 'err', 'end'].map((edge) => `--${NONCE} ${edge} quorum`);
const seeds = textSeeds(RECORDED.map(recordedText), [
  ...frames,
  `--${NONCE}`,
  'installed',
  'ActiveState=active',
  'inet',
]);

const isEmptyOrEvery = <T>(items: Iterable<T>, holds: (item: T) => boolean): boolean => [...items].every(holds);

/** Free space is the minimum over all rows. */
const spaceIsTold = (sections: Sections, freeKiB: number): boolean => {
  const rows = section(sections, 'space').stdout.split('\n');
  const told = rows.map((row) => row.trim().split(/\s+/)[3] ?? '').filter((column) => /^\d+$/.test(column));
  return told.some((column) => Number(column) === freeKiB) && told.every((column) => Number(column) >= freeKiB);
};

const judgeHost = (text: string, sections: Sections, facts: HostFacts): string | null =>
  firstViolation(
    ['root, which id(1) did not say', () => !facts.isRoot || section(sections, 'user').stdout.trim() === '0'],
    ['a machine id that is not there', () => facts.machineId === null || text.includes(facts.machineId)],
    [
      'a clock that is not there',
      () => facts.clockOffsetMs === null || text.includes(String(facts.clockOffsetMs + ASKED_AT)),
    ],
    [
      'an address that is not there',
      () => isEmptyOrEvery(facts.addresses, (one) => text.toLowerCase().includes(` ${one}/`)),
    ],
    [
      'a package that is not installed',
      () => isEmptyOrEvery(facts.packages, ([name, version]) => text.includes(`${name} installed ${version}`)),
    ],
    [
      'a unit that is not there',
      () =>
        isEmptyOrEvery(
          facts.units,
          ([id, unit]) =>
            text.includes(`Id=${id}`) && (unit.active === '' || text.includes(`ActiveState=${unit.active}`)),
        ),
    ],
    ['more room than a file system has', () => facts.freeKiB === null || spaceIsTold(sections, facts.freeKiB)],
    [
      'signs although the check for them failed',
      () => facts.signs === null || section(sections, 'signs').exitCode === 0,
    ],
    [
      'a sign that is not there',
      () =>
        isEmptyOrEvery(facts.signs ?? [], ({ kind, detail }) => kind === 'hung' || text.includes(`${kind} ${detail}`)),
    ],
  );

const judge = (text: string, { sections, node, arbiter }: Look): string | null =>
  firstViolation([
    'a section that is not in the input',
    () => isEmptyOrEvery(sections, ([name, output]) => text.includes(framedAs(name, output, text))),
  ]) ??
  judgeHost(text, sections, node) ??
  judgeHost(text, sections, arbiter) ??
  judgeReading(quorum, section(sections, 'quorum'), node.quorum) ??
  judgeReading(printed.qdevice, section(sections, 'device'), node.device) ??
  judgeReading(printed.qnetdStatus, section(sections, 'status'), arbiter.status) ??
  judgeReading(printed.qnetdList, section(sections, 'clients'), arbiter.clusters) ??
  firstViolation(
    [
      'a running version that is not there',
      () => node.runningVersion === null || text.includes(` = ${node.runningVersion}`),
    ],
    ['a file that is not there', () => isEmptyOrEvery(node.files, (path) => text.includes(path))],
    ['a configuration that is not there', () => text.includes(node.config ?? '')],
    [
      'a writable /etc/pve although the check failed',
      () => !node.pve?.writable || section(sections, 'pveWritable').exitCode === 0,
    ],
  );

/** The frame of a section; its exit code may have leading zeros. */
const framedAs = (name: string, output: Parameters<typeof framed>[1], text: string): string => {
  const whole = framed(name, output);
  if (text.includes(whole)) return whole;
  return (
    ['0', '00']
      .map((zeros) => whole.replace(` err ${name} `, ` err ${name} ${zeros}`))
      .find((one) => text.includes(one)) ?? whole
  );
};

const look: Target<string, Look> = {
  name: 'host-look',
  weight: 1.5,
  draw: (chance) => mutatedText(pick(seeds.texts, chance), chance, seeds),
  read: (text) => {
    const sections = readSections(text, NONCE);
    return {
      sections,
      node: nodeFacts(sections, ASKED_AT, 'duo-1'),
      arbiter: arbiterFacts(sections, ASKED_AT, 'arbiter'),
    };
  },
  takes: ({ sections }) => sections.size > 5,
  judge,
};

interface RingLook {
  readonly ring: Ring | null;
  readonly heard: readonly number[];
  readonly keys: readonly string[];
}

const ringSeeds = textSeeds(
  ['self 1\n2 fd00::2 5406\n2 10.77.2.2 6000\n1 10.77.2.1 6000\n', '20001\n31000\n', '2 ssh-ed25519 AAAAC3Nz+/8=\n'],
  ['self ', ' 5405', '=='],
);

const ringLook: Target<string, RingLook> = {
  name: 'ring-look',
  weight: 0.2,
  draw: (chance) => mutatedText(pick(ringSeeds.texts, chance), chance, ringSeeds),
  read: (stdout) => {
    const sections = new Map(['ring', 'heard', 'peerKeys'].map((name) => [name, { exitCode: 0, stdout, stderr: '' }]));
    return { ring: ringOf(sections), heard: heardPortsOf(sections), keys: peerKeysOf(sections, 2) };
  },
  takes: ({ ring, heard, keys }) => ring !== null || heard.length + keys.length > 0,
  judge: (text, { ring, heard, keys }) =>
    firstViolation(
      ['a member that is not there', () => isEmptyOrEvery(ring?.members ?? [], (id) => text.includes(String(id)))],
      ['a port that is not there', () => isEmptyOrEvery(heard, (port) => text.includes(String(port)))],
      ['a key that is not there', () => isEmptyOrEvery(keys, (key) => text.includes(` ${key}`))],
    ),
};

const haSeeds = textSeeds(
  [
    '{"master_node":"n1","timestamp":1780000000,"node_status":{"n1":"online"},"service_status":{"vm:100":{"state":"started"}}}',
    '{"timestamp":1779000000,"disarm":{"mode":"freeze","state":"disarmed"}}',
    '{"state":"active","mode":"active","results":{},"timestamp":1779000000}',
  ],
  ['"timestamp":', '"disarm":', 'null', '{}', '[]'],
);

const haStatus: Target<string, HaState | null> = {
  name: 'ha-status',
  weight: 0.2,
  draw: (chance) => mutatedText(pick(haSeeds.texts, chance), chance, haSeeds),
  read: (text) => {
    const printed = { haManager: text, haNode: text, haPackage: text, clock: '1780000000000' };
    return haState(
      new Map(Object.entries(printed).map(([name, stdout]) => [name, { exitCode: 0, stdout, stderr: '' }])),
    );
  },
  takes: (state) => state !== 'unreadable',
  judge: (text, state) =>
    firstViolation(
      ['disarmed, which the status does not say', () => state !== 'disarmed' || /disarm|\\u/.test(text)],
      ['idle, although the status is no object', () => state !== null || /^(\{[^]*\})?$/.test(text.trim())],
    ),
};

const exitSeeds = textSeeds(
  ['  [CMAP  ] Received config version (8) is different than my config version (7)! Exiting\n', `${'a'.repeat(64)}\n`],
  ['(', ')', '18446744073709551615'],
);

const rejoinLook: Target<string, RejoinFacts> = {
  name: 'rejoin-look',
  weight: 0.2,
  draw: (chance) => mutatedText(pick(exitSeeds.texts, chance), chance, exitSeeds),
  read: (stdout) =>
    rejoinFacts(
      new Map(['versionExit', 'keyDigest', 'ownNames'].map((name) => [name, { exitCode: 0, stdout, stderr: '' }])),
    ),
  takes: ({ versionExit, keyDigest }) => versionExit !== null || keyDigest !== null,
  judge: (text, { versionExit: exit, keyDigest }) =>
    firstViolation(
      [
        'an exit that is not there',
        () => !exit || text.includes(`(${exit.members}) is different than my config version (${exit.own})`),
      ],
      ['an exit without a higher version', () => !exit || BigInt(exit.members) > BigInt(exit.own)],
      ['a digest that is not the whole output', () => keyDigest === null || text.trim() === keyDigest],
    ),
};

export const factTargets: readonly Target[] = [look, ringLook, haStatus, rejoinLook];
