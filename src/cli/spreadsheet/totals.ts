import { folded } from '../../kernel/folded.ts';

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

export const namesTotal = (text: string): boolean => TOTAL.test(folded(text));
