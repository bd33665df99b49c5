import type { Answers } from './answer-differences.ts';
import type { Outputs } from './outputs.ts';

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

/** The lists whose CSV had other headings, or another order, than their table. */
const CSV_HEADINGS = {
  alerts: 'customer,severity,name,since,taken,what',
  arbiters: 'name,address,vote address,qnetds,standby for',
  clusters: 'customer,state,name,vote,since,arbiter,tags',
  guests: 'customer,name,would keep quorum,guests',
  history: 'name,since,lasted,message,source,what,since at the latest,incident',
  invitations: 'customer,state,unused commands,expires,made by,connected,id,reusable',
  status: 'customer,state,name,vote,since,taken,why',
};

/**
 * Differences from a release that correct a wrong result. Anything else that a program can notice is a break. new-causes.ts has the causes
 * that replace a wrong one.
 */
const CORRECTIONS: readonly Correction[] = [
  { releases: 'all', difference: /^GET \/healthz: body\.version was /, reason: 'Each release has its own version.' },
  {
    releases: ['v1.2.0'],
    difference:
      /^\.lists\.notify list --csv\[\d\]\.problem was "" and is "(The host name of the URL|UMPIRE_SMTP_URL is not set)/,
    reason: 'The list showed no problem for a receiver at which every attempt failed.',
  },
  ...Object.entries(CSV_HEADINGS).map(([list, headings]) => ({
    releases: ['v1.2.0'],
    difference: new RegExp(`^the first row of ${list} --csv was .* and is ${headings}$`),
    reason: 'The CSV and the table of one list had different columns.',
  })),
  {
    releases: 'all',
    difference: /^\w+ \/v1\/webhooks\S*: (body\S*\.rejection is missing|response \S+ ?\S*\.rejection is gone)$/,
    reason: '`lastFailure` in the list has rejections too.',
  },
  {
    releases: ['v1.2.0'],
    difference:
      /^\.reports\.changes\.\S+(summary|configuration)\b.*(was "?77"? and is "?147"?|had 77 entries and has 147)$/,
    reason: 'The report left out most kinds of changes. outputs.spec.ts finds each of its rows among today’s.',
  },
  {
    releases: ['v1.2.0'],
    difference:
      /^\.reports\.(certificates\..*(was "?13"? and is "?16"?|had 16 entries and has 19)|rotations\..*(was "?19"? and is "?22"?|had 19 entries and has 22))$/,
    reason: 'The reports left out the three CAs. outputs.spec.ts finds each of their rows among today’s.',
  },
  {
    releases: ['v1.2.0'],
    difference:
      /^\.reports\.access\.\w+\.(json\.tables\.tokens\[0\]\.lastUsedAt was null|csv\.tokens\.5 .*\[0\] was "") and is "/,
    reason: 'A person or a deleted token had no last use, although it had acted.',
  },
  {
    releases: ['v1.2.0'],
    difference:
      /^\.reports\.access\.\w+\.(json\.tables\.tokens\[[23]\]\.lastUsedAt|csv\.tokens\.5 .*\[[23]\]) was "2027-01-02T11:58:[^"]+" and is "2027-01-02T11:59:/,
    reason: 'The last use of two tokens was earlier than their last action in the log.',
  },
  {
    releases: 'all',
    difference: /^GET \/v1\/(certificates|renewals)\S*: body(\.items\[[\w-]+\])?\.customer(Id|Name) was null and is "/,
    reason: 'The certificate and the renewal of a customer’s own qnetd did not name that customer.',
  },
  {
    releases: ['v1.2.0'],
    difference: /^GET \/v1\/fleet\/summary: (body|response 200)\.hasUnannouncedTrouble is (missing|gone)$/,
    reason: '`needsAttention` has its meaning now.',
  },
  {
    releases: ['v1.2.0'],
    difference: /^(DELETE \/v1\/clusters\/\{id\}: the route is gone$|no longer true: the client's clusters\.delete )/,
    reason: '`clusters.remove` does the same, and says what stays on the nodes.',
  },
  {
    releases: 'all',
    difference: /^GET \/readyz: body\.checked had 2 entries and has 3$/,
    reason: 'Umpire was ready although no alarm would have arrived.',
  },
  {
    releases: 'all',
    difference:
      /^GET \/v1\/restrictions\/draft: body\.scripts(\[\d+\]\.(sha256|name) was | had (28|31) entries and has 33$)/,
    reason: 'Each release has its own routine scripts.',
  },
  {
    releases: 'all',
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
    releases: 'all',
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

/** What exports of the log have gained since 1.2.0: severities, names, and addresses without `::ffff:`. */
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
export const withoutExportChanges = (answers: Answers): Answers =>
  Object.fromEntries(
    Object.entries(answers).map(([path, answer]) => {
      const changes = EXPORT_CHANGES[/^\/v1\/audit\/export\?format=(\w+)/.exec(path)?.[1] ?? ''];
      if (!changes || !Array.isArray(answer.body)) return [path, answer];
      const body = answer.body.map((line: string) => changes.reduce((text, [was, is]) => text.replace(was, is), line));
      return [path, { ...answer, body }];
    }),
  );

/**
 * The words that only CSV and JSON had in 1.2.0, and those of the tables and the PDF that replace them, by language. They are replaced in
 * the JSON text of the recording, so every value below a new heading is still compared. Of two equal headings, the later one counts.
 */
const REWORDED: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  en: {
    '"boot"': '"first admin token"',
    '"boot (': '"first admin token (',
    '"the service"': '"Umpire"',
    '"not over"': '"ongoing"',
    '"instances":': '"qnetds":',
    '"unused lines":': '"unused commands":',
    '"called in":': '"connected":',
    'Incidents":': 'Interruptions":',
    'Longest incident': 'Longest interruption',
    ', including unchecked ones': '',
  },
  de: {
    '"boot"': '"erstes Admin-Token"',
    '"boot (': '"erstes Admin-Token (',
    Ersatzhost: 'Standby',
    'Umpire und ist nicht abgelaufen': 'Umpire und ist gültig',
    'Störungen":': 'Unterbrechungen":',
    'Längste Störung': 'Längste Unterbrechung',
    ', auch ungeprüfte': '',
  },
  fr: {
    '"boot"': '"premier jeton d’administration"',
    '"boot (': '"premier jeton d’administration (',
    'Incidents":': 'Interruptions":',
    'Plus long incident': 'Plus longue interruption',
    ', même non contrôlées': '',
    'Travaux demandés': 'Tâches demandées',
    'Travaux":': 'Tâches":',
    'Réussis":': 'Réussies":',
    'Non aboutis': 'Non abouties',
    'Plus long travail': 'Plus longue tâche',
    'Mettre en service': 'Intégrer',
    'mis en service': 'intégré',
    'pas en service': 'non intégré',
    'Disponibilité du vote': 'Disponibilité de la voix',
    'votes du device sont ceux': 'voix du dispositif sont celles',
    'obtiendrait son vote': 'obtiendrait sa voix',
    'est d’Umpire et n’a pas expiré': 'vient d’Umpire et est valide',
    'Le device': 'Le dispositif',
    'par le device': 'par le dispositif',
    'du device': 'du dispositif',
  },
};

const reworded = <Output>(output: Output, language = 'en'): Output => {
  let text = JSON.stringify(output)
    .replace('"umpire.report/1"', '"umpire.report/2"')
    .replaceAll('"incidents":', '"interruptions":');
  for (const [was, is] of Object.entries(REWORDED[language] ?? {})) text = text.replaceAll(was, is);
  return JSON.parse(text) as Output;
};

export const inTodaysWords = ({ lists, reports }: Outputs): Outputs => ({
  lists: reworded(lists),
  reports: Object.fromEntries(Object.entries(reports).map(([name, one]) => [name, reworded(one, name.split('.')[1])])),
});
