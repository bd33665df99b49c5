import { meaningOf, namesOtherThing, withoutBrackets, wordsOf } from './headings.ts';

/**
 * What a heading above other headings says about the addresses below it.
 * - `general` says nothing: "Network", "Server 1".
 * - `site` has postal addresses, unless the list has no others: "Customer", "Location".
 */
export type GroupKind = 'node' | 'general' | 'site' | 'jumpHost' | 'other' | 'unknown';

const anyOf = (...words: readonly string[]): RegExp => new RegExp(`^(?:${words.join('|')})\\d*$`);

const NODE = anyOf(
  'proxmox(?:ve)?(?:host|server|cluster|knoten)?s?|pve|hypervisors?|hyperviseurs?|(?:cluster)?(?:nodes?|knoten)',
  'noeuds?|nodos?|nodi|virtuali[sz]ation|virtualisierung',
);
const FILLER = anyOf(
  '[a-h]?|ve|ha|of|the|and|de|du|des|und|et|clusters?|grappe|hardware|details|daten',
  'first|second|third|primary|secondary|erster|zweiter|dritter|primar|sekundar|premier|deuxieme|primaire|secondaire',
  'ip|ipv[46]|address(?:es)?|adressen?|adresses|hostnames?|fqdn',
);
const MACHINE = anyOf('hosts?|hotes?|servers?|serveurs?|servidor(?:es)?|systeme?s?');
/** Together with a machine, these name another one: "Management Server". */
const TOPIC = anyOf(
  'network|netzwerk|netz|reseau|lan|management|mgmt|verwaltung|gestion|ssh|login|access|zugang|zugangsdaten|zugriff|acces',
  'connection|verbindung|connexion|general|allgemein|data|info|infos|information|technical|technik|technique',
  'infrastructure|infrastruktur|required|optional|pflicht|pflichtfeld|obligatoire|facultatif',
);
const SITE = anyOf('sites?|locations?|standorte?|anschrift|emplacement|stammdaten');
/** Besides those that `namesOtherThing` knows. */
const OTHER = anyOf(
  'qdevice|qnetd|quorum|witness|arbiter|arbitre|temoin|zeuge|schiedsrichter',
  'backups|(?:daten)?sicherung|sauvegardes?|speicher|stockage|controller|controleur|dom(?:ai|a|ae)n(?:en)?controller|monitoring',
);
/** More words make a note, in which "backup" or "old" can be about anything. */
const MAX_WORDS = 3;
const OF_A_MACHINE = /(?<=..)(?:server|host|system)$/;

const isOther = (word: string): boolean =>
  [word, word.replace(OF_A_MACHINE, '')].some((one) => namesOtherThing(one) || OTHER.test(one));

export const namesNode = (text: string): boolean => wordsOf(text).some((word) => NODE.test(word));

export const kindOf = (group: string): GroupKind => {
  const words = wordsOf(group);
  const field = meaningOf(group)?.field;
  if (field === 'via') return 'jumpHost';
  const telling = words.filter((word) => !NODE.test(word) && !FILLER.test(word));
  if (telling.every((word) => MACHINE.test(word)) || telling.every((word) => TOPIC.test(word)))
    return namesNode(group) ? 'node' : 'general';
  if (wordsOf(withoutBrackets(group)).filter((word) => /\D/.test(word)).length > MAX_WORDS) return 'unknown';
  if (field === 'arbiter' || words.some(isOther)) return 'other';
  return field === 'customer' || telling.every((word) => SITE.test(word)) ? 'site' : 'unknown';
};
