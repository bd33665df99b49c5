import type { Answers } from './answer-differences.ts';

interface Correction {
  /** The recordings that have the wrong result. Later releases had the right one, and must keep it. */
  readonly releases: readonly string[] | 'all';
  /** Matches the line that reports the difference. */
  readonly difference: RegExp;
  /** Another line must begin with the first group of `difference`, and continue like this. It may be the same line. */
  readonly onlyWith?: RegExp;
  /** What was wrong before, and why no program can rely on it. */
  readonly reason: string;
}

const BEFORE_2_0 = ['v0.1.0', 'v0.2.0', 'v1.0.0', 'v1.1.0', 'v1.1.0-22b5fcb', 'v1.2.0'];

/**
 * Differences from a release that correct a wrong result. Anything else that a program can notice is a break. new-causes.ts has the causes
 * that replace a wrong one.
 */
const CORRECTIONS: readonly Correction[] = [
  { releases: 'all', difference: /^GET \/healthz: body\.version was /, reason: 'Each release has its own version.' },
  {
    releases: BEFORE_2_0,
    difference: /^GET \/v1\/webhooks\S*: body\S*\.rejection is missing$/,
    reason: '`lastFailure` in the list has rejections too.',
  },
  {
    releases: BEFORE_2_0,
    difference: /^GET \/v1\/(certificates|renewals)\S*: body(\.items\[[\w-]+\])?\.customer(Id|Name) was null and is "/,
    reason: 'The certificate and the renewal of a customer’s own qnetd did not name that customer.',
  },
  {
    releases: ['v1.2.0'],
    difference: /^GET \/v1\/fleet\/summary: body\.hasUnannouncedTrouble is missing$/,
    reason: '`needsAttention` has its meaning now.',
  },
  {
    releases: BEFORE_2_0,
    difference: /^GET \/readyz: body\.checked had 2 entries and has 3$/,
    reason: 'Umpire was ready although no alarm would have arrived.',
  },
  {
    releases: BEFORE_2_0,
    difference:
      /^GET \/v1\/restrictions\/draft: body\.scripts(\[\d+\]\.(sha256|name) was | had (28|31) entries and has 33$)/,
    reason: 'Each release has its own routine scripts.',
  },
  {
    releases: BEFORE_2_0,
    difference:
      /^GET \/v1\/restrictions: body\.(signatureNeeded was false and is true|(routine\.unsigned|clusters\[0\]\.outdated) had 0 entries and has \d+)$/,
    reason:
      'A release with other routine scripts needs a signature, and one with another gate an update, as documented.',
  },
  {
    releases: ['v1.2.0'],
    difference: /^GET \/v1\/restrictions: body\.routine\.unsigned had 7 entries and has 11$/,
    reason: 'Its data was signed for older scripts already, and four more scripts have changed or are new since.',
  },
  {
    releases: ['v1.2.0'],
    difference: /^GET \/v1\/incidents\S*: body\S*\.guests\[10[12]\] was \{.*"state":"restarted".* and is missing$/,
    reason:
      'An incident said that guests run again while their cluster could not be checked. Its event still has them.',
  },
  {
    releases: ['v1.0.0'],
    difference:
      /^GET \/v1\/clusters\/01a2c59c-(7ecb|401b)-[\w-]+\/availability\S*: body\.(seconds\.(absent|degraded|unknown) was |incidentCount was (3 and is 2|7 and is 6)$|incidents had (3 entries and has 2|7 entries and has 6)$)/,
    reason: 'These two clusters were off-boarded, and the time after that counted as an interruption.',
  },
  {
    releases: BEFORE_2_0,
    difference: /^GET \/v1\/webhooks\S*: body\S*\.url was "(https?:[^"]+?\/)[^"]+"? and is "\1…"$/,
    reason: 'The path of a URL is often the credential. data.spec.ts compares the whole URL with `urlDigest`.',
  },
  {
    releases: ['v0.1.0', 'v1.0.0'],
    difference: /^GET \/v1\/(jobs|alerts)\S*: body\S*\.finding(s\[0\])?\.params\.reason is missing$/,
    reason: 'The finding `service_frozen` told customers the provider’s reason for a change freeze.',
  },
  {
    releases: ['v0.2.0'],
    difference:
      /^GET \/v1\/clusters\/01a2b31b-2399-7fac-88bb-690e97a4e8c6\/what-if\S*: body\.(quorate|outcomes|reasons)\b/,
    reason: 'Node 2 of this cluster is down, and the answer said that it would stay quorate.',
  },
  {
    releases: ['v0.1.0'],
    difference:
      /^GET \/v1\/clusters\/01a2a55b-9e[\w-]+\/availability\S*: body\.incidents\[\d\]\.(\w+ was "unknown" and is "(degraded|at-risk)"|findings had 1 entries and has \d)$/,
    reason: 'A moment of unknown time hid the fault that was seen during the rest of the interruption.',
  },
  {
    releases: ['v0.1.0', 'v0.2.0'],
    difference: /^GET \/v1\/sealing: body\.keys\[\w+\]\.sealed was (11 and is 15|25 and is 34)$/,
    reason: 'The URLs of webhooks are sealed too, so there is one more secret for each webhook.',
  },
  {
    releases: ['v0.2.0'],
    difference: /^GET \/v1\/jobs\/[\w-]+: body\.steps\[\d+\]\.undo was null and is "Restore the previous record"$/,
    reason: 'The step `record-retirement` has always had an undo, but the answer said that there was nothing to undo.',
  },
  {
    releases: ['v0.2.0'],
    difference: /^GET \/v1\/jobs\/[\w-]+: body\.steps\[\d+\]\.undo was "Start it again" and is "Start it again, if it/,
    reason: 'The undo of a retirement started a qnetd that had been stopped before the job.',
  },
  {
    releases: ['v1.0.0'],
    difference:
      /^(.*\.action)\.(command was |hosts had 1 entries and has 0$|request was null and is .*"kind":"start-device")/,
    onlyWith: /^\.command was "systemctl (start|enable --now) corosync-qdevice" and is "umpire start-device /,
    reason: 'The advice for a stopped device was a root command, which nobody could run behind a closed router.',
  },
  {
    releases: ['v1.1.0-22b5fcb'],
    difference:
      /^GET \/v1\/clusters\/\S+: body\.(guests\.)?(counts\.(protected|restarting|unknown) |headline |warnings had |guests\[\d+\]\.(outcome was "restarts"|isProtected was true|reasons had |targets had ))/,
    reason: 'Guests were said to restart on evidence that lacked the sources of their storages (invariant 45).',
  },
];

const applies = ({ difference, onlyWith }: Correction, line: string, all: readonly string[]): boolean => {
  const match = difference.exec(line);
  if (!match || !onlyWith) return match !== null;
  const place = match[1] ?? '';
  return all.some((other) => other.startsWith(place) && onlyWith.test(other.slice(place.length)));
};

export const withoutCorrections = (release: string, differences: readonly string[]): string[] => {
  const corrections = CORRECTIONS.filter(({ releases }) => releases === 'all' || releases.includes(release));
  return differences.filter((line) => !corrections.some((correction) => applies(correction, line, differences)));
};

/** What exports of the log have gained in 2.0.0: severities, names, and addresses without `::ffff:`. */
const EXPORT_CHANGES: Readonly<Record<string, readonly (readonly [RegExp, string])[]>> = {
  cef: [
    [/\|\d\|rt=/, '|rt='],
    [/ suser=.*?(?= src=| c6a2Label=| cs\dLabel=)| flexString1Label=.*/g, ''],
  ],
  csv: [
    [/^((?:"(?:[^"]|"")*",){13}"[^"]*")[^\r]*/, '$1'],
    [/"::ffff:/, '"'],
  ],
};

/** Takes those out of both sides, so that the rest of each line is still compared. */
export const withoutExportChanges = (release: string, answers: Answers): Answers => {
  if (!BEFORE_2_0.includes(release)) return answers;
  return Object.fromEntries(
    Object.entries(answers).map(([path, answer]) => {
      const changes = EXPORT_CHANGES[/^\/v1\/audit\/export\?format=(\w+)/.exec(path)?.[1] ?? ''];
      if (!changes || !Array.isArray(answer.body)) return [path, answer];
      const body = answer.body.map((line: string) => changes.reduce((text, [was, is]) => text.replace(was, is), line));
      return [path, { ...answer, body }];
    }),
  );
};
