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
] as const;
export type Field = (typeof FIELDS)[number];

const NODE = '(?:node|host|server|knoten|noeud|serveur|hote|pve)s?';
const ADDRESS =
  '(?:(?:ssh|management|mgmt)?(?:ipv?[46]?)?(?:address|adresse|addresses|adressen|adresses|addr)?(?:ip)?|hostname|fqdn|dnsname|url)';
const CUSTOMER =
  '(?:customer|client|company|kunde|kunden|firma|mandant|unternehmen|societe|entreprise|organi[sz]ation|tenant)';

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
  ['address', `(?=\\D)(?:first|erster|premier)?(?:${NODE}\\d*${ADDRESS}|${ADDRESS}(?:(?:du|des|of)?${NODE})?)\\d*`],
];

export const headingKey = (heading: string): string =>
  folded(heading)
    .replaceAll('œ', 'oe')
    .replace(/\(.*?\)/g, '')
    .replace(/[^a-z0-9]/g, '');

export const fieldOf = (heading: string): Field | undefined => {
  const key = headingKey(heading);
  return key.length > 60 ? undefined : HEADINGS.find(([, pattern]) => new RegExp(`^(?:${pattern})$`).test(key))?.[0];
};
