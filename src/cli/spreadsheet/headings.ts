import { folded } from '../../kernel/folded.ts';

export const FIELDS = [
  'customer',
  'reference',
  'name',
  'address',
  'user',
  'port',
  'arbiter',
  'credential',
  'via',
  'hostKey',
  'summaryTo',
] as const;
export type Field = (typeof FIELDS)[number];

const NODE = '(?:node|host|server|knoten|noeud|serveur|hote|pve)s?';
const ADDRESS =
  '(?:(?:ssh|management|mgmt)?(?:ipv?[46]?)?(?:address|adresse|addresses|adressen|adresses|addr)?(?:ip)?|(?:hostname|fqdn|dnsname)(?:(?:or|oder|ou)?ip(?:address|adresse)?)?|ip(?:address|adresse)?(?:or|oder|ou)?(?:hostname|fqdn|dnsname)|url)';
const CUSTOMER =
  '(?:customer|client|company|kunde|kunden|firma|mandant|unternehmen|societe|entreprise|organi[sz]ation|tenant)';
const REPORT = '(?:monthly|monats)?(?:summary|reports?|berichts?|rapports?|bilan)(?:mensuel)?';

/** In English, German and French, without accents, spaces and punctuation. The first that fits counts. */
const HEADINGS: readonly (readonly [Field, string])[] = [
  ['customer', `(?:nom(?:du|dela|del)?)?${CUSTOMER}n?(?:name)?|raisonsociale`],
  [
    'reference',
    `${CUSTOMER}(?:id|no|nr|number|nummer|ref|reference)|(?:no?|numero|code|id|ref|reference)(?:de|du)?client|ref|reference|referenz|psa(?:id)?|kdnr`,
  ],
  ['name', `cluster(?:name)?|nom(?:du)?cluster|grappe`],
  [
    'arbiter',
    `(?:arbiter|arbitre|qnetd|qdevice|witness|temoin|schiedsrichter)(?:host|server|name|ip|address|adresse)?`,
  ],
  [
    'via',
    `via|(?:ssh)?(?:(?:jump|sprung)(?:host|server|box)|proxyjump|bastion(?:host)?|(?:serveur|hote)derebond)(?:name|ip|address|adresse)?`,
  ],
  ['user', `(?:ssh)?(?:user|username|login|benutzer|benutzername|utilisateur|identifiant)(?:ssh)?`],
  ['port', `(?:ssh)?port(?:ssh)?`],
  ['credential', `(?:ssh)?credential`],
  [
    'hostKey',
    `(?:ssh)?(?:hostkeys?|hostkeyfingerprints?|fingerprints?|fingerabdruck|empreintes?)(?:ssh)?(?:${NODE})?\\d*`,
  ],
  [
    'summaryTo',
    `(?:send)?${REPORT}(?:to|an|a|recipients?|empfanger|e?mail(?:address|adresse)?)|(?:destinataires?|empfanger)(?:du|des)?${REPORT}|monthlysummary|monatsbericht|(?:rapport|bilan)mensuel`,
  ],
  ['address', `(?=\\D)(?:first|erster|premier)?(?:${NODE}\\d*${ADDRESS}|${ADDRESS}(?:(?:du|des|of)?${NODE})?)\\d*`],
];

const PATTERNS = HEADINGS.map(([field, pattern]) => [field, new RegExp(`^(?:${pattern})$`)] as const);

const OTHER_DEVICES = [
  'ilo|idrac|drac|ipmi|bmc|imm|irmc|xcc|cimc|ilom|oob|lom|kvm|redfish|console|konsole',
  'switch|switchport|router|gateway|gw|firewall|fw|ups|usv|pdu|printer|drucker',
];

/** Unlike a web interface or a ring, these never have the address of a node. */
const NEVER_A_NODE = new RegExp(
  `^(?:${OTHER_DEVICES.join('|')}|(?:default|standard)gateway|passerelle|(?:net|subnet|netz)?maske?|subnet|nameserver|ntp)\\d*$`,
);

/** Other things that have an address, a port or a user. */
const OTHER_THING = new RegExp(
  `^(?:${[
    ...OTHER_DEVICES,
    'backup|pbs|nas|san|storage|ceph|iscsi|nfs|corosync|ring|link|migration|vm|vms',
    'web|webui|gui|ui|api|snmp|rdp|vnc|smtp|mail|email|billing|postal|rechnung|contact|kontakt|ansprechpartner',
    'old|former|previous|alt|alte|alter|ancien|ancienne',
  ].join('|')})\\d*$`,
);

/** Words in brackets that leave a heading its meaning. */
const REMARK = new RegExp(
  `^(?:${[
    `${NODE}|${CUSTOMER}|proxmox|ssh|management|mgmt|ipv?[46]?|v[46]|fqdn|dns|name|nom|hostname|address|adresse|sha`,
    'lan|wan|intern|internal|interne|extern|external|externe|public|private|primary|first|root',
    'optional|required|pflicht|pflichtfeld|obligatoire|facultatif|default|standard|or|oder|ou|[a-z]?',
  ].join('|')})\\d*$`,
);

const BRACKETS = /\([^()]*\)|\[[^[\]]*\]/g;
const MAX_LENGTH = 100;

export const wordsOf = (text: string): string[] =>
  folded(text)
    .replaceAll('œ', 'oe')
    .match(/[\p{L}\d]+/gu) ?? [];

export const headingKey = (heading: string): string => wordsOf(heading).join('');

export const withoutBrackets = (text: string): string => text.replace(BRACKETS, ' ');

/** Whether a text speaks of something other than the SSH login of a node: "iLO", "Switch", "old". */
export const namesOtherThing = (text: string): boolean => wordsOf(text).some((word) => OTHER_THING.test(word));

export const isNeverANode = (heading: string): boolean => wordsOf(heading).some((word) => NEVER_A_NODE.test(word));

/** "IP" or "Node 1 address", but not "Hostname or IP". */
export const asksForAddress = (heading: string): boolean => {
  const key = headingKey(withoutBrackets(heading));
  return /ip|addr|adresse/.test(key) && !/name|fqdn/.test(headingKey(heading));
};

export interface Meaning {
  readonly field: Field;
  /** Why the column may hold something else, as the end of a sentence about it. */
  readonly doubt?: string;
}

const fieldOf = (heading: string): Field | undefined => {
  const key = headingKey(heading);
  return PATTERNS.find(([, pattern]) => pattern.test(key))?.[0];
};

/** @returns undefined for a column that is not about anything that is imported */
export const meaningOf = (heading: string): Meaning | undefined => {
  if (heading.length > MAX_LENGTH) return undefined;
  const whole = fieldOf(heading);
  if (whole) return { field: whole };
  const field = fieldOf(withoutBrackets(heading));
  const remarks = heading.match(BRACKETS)?.join(' ') ?? '';
  if (!field || namesOtherThing(remarks)) return undefined;
  const isPlain = wordsOf(remarks).every((word) => REMARK.test(word));
  return isPlain ? { field } : { field, doubt: `says ${remarks}` };
};

const ORDINALS = [
  /^(first|primary|erster|primar|premier|primaire)$/,
  /^(second|secondary|zweiter|sekundar|deuxieme|secondaire)$/,
  /^(third|dritter|troisieme)$/,
];

/** Which node of its row a column of addresses is about: "Node 2", "IP 2" and "Secondary IP" are about the same one. */
export const nodeNumberOf = (heading: string): string | undefined => {
  const numbers = wordsOf(heading)
    .map((word) => String(ORDINALS.findIndex((ordinal) => ordinal.test(word)) + 1 || word))
    .filter((word) => /^[a-h]$|\d$/.test(word) && !/^(ip)?v[46]$/.test(word))
    .map((word) => word.replace(/^\D*0*(?=\d)/, ''));
  return [...new Set(numbers)].join(' ') || undefined;
};
