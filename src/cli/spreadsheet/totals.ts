import { folded } from '../../kernel/folded.ts';
import { wordsOf } from './headings.ts';

/** What spreadsheets and people call the last row of a list. */
const TOTAL = new RegExp(
  `^(?:${[
    '(?:grand |sub-?|sous-)?tota(?:l|ls|le|les|li|al|lt)|sum|count|result|exported',
    '(?:gesamt|zwischen|end|teil)?(?:summe|ergebnis|anzahl)|gesamt|insgesamt|stand|exportiert',
    'nombre|somme|resultat|exporte|suma|soma|somma|summa|eindtotaal|i alt|yhteensa|kokku',
    'razem|celkem|celkom|spolu|soucet|osszeg|osszesen|vegosszeg|(?:genel )?toplam|ukupno|skupaj',
    'итого?|всего|общии итог|разом|усього|підсумок|общо|συνολο|集計|合計|総計|汇总|合计|总计',
    folded('요약|합계'),
  ].join('|')})(?![\\p{L}\\d])`,
  'u',
);

const ROWS =
  '(?:records?|rows?|items?|entries|results?|customers?|clients?|clusters?|nodes?|kunden|knoten|zeilen|eintrage|datensatze|lignes?|enregistrements?|resultats?)';
/** What may follow the word for a total. */
const FILLER = new RegExp(`^(?:\\d+|${ROWS}|of|on|at|am|vom|der|le|de|des|general|generale?|geral|complessivo)$`);
const PAGE = '(?:page|seite|pagina) \\d+(?:(?: (?:of|von|sur|de|di|van) | ?/ ?)\\d+)?';
const FOOTER = new RegExp(`^\\W*(?:${PAGE}|\\d+ ${ROWS}(?: (?:found|gefunden|trouvee?s?|exported|in total))?)\\W*$`);
const PERHAPS_FOOTER = new RegExp(
  `^\\W*(?:${[
    PAGE,
    `(?:showing |displaying )?[\\d\\s,.-]+(?:(?:of|to|von|bis|sur|a) \\d+ )*${ROWS}`,
    '\\d{1,4}[./-]\\d{1,2}[./-]\\d{1,4}',
    '(?:printed|generated|created|last updated|gedruckt|erstellt|imprime|genere)(?::| (?:on|at|by|am|von|le|par|\\d+))',
    'confidential|vertraulich|confidentiel|copyright|end of|number of|ende de[rs]|fin d[eu]',
  ].join('|')})(?![\\p{L}\\d])|^©|:$`,
  'u',
);

/** Also "Total Fitness Ltd". */
export const beginsLikeTotal = (text: string): boolean => TOTAL.test(folded(text));

/** "Total", "Summe: 12" or "Exported on 2027-01-04". */
export const saysOnlyTotal = (text: string): boolean =>
  beginsLikeTotal(text) &&
  wordsOf(folded(text).replace(TOTAL, '')).every((word) => FILLER.test(word) || TOTAL.test(word));

/** "Page 1 of 2" or "2 records found". */
export const isFooter = (text: string): boolean => FOOTER.test(folded(text));

export const mayBeFooter = (text: string): boolean => PERHAPS_FOOTER.test(folded(text));
