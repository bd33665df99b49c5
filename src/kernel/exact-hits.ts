/** The results of a search that fit its whole text. A name comes before an address, a node or a reference that reads the same. */
export const exactHits = <Hit extends { readonly match: string; readonly by: string }>(hits: readonly Hit[]): Hit[] => {
  const exact = hits.filter(({ match }) => match === 'exact');
  const named = exact.filter(({ by }) => by === 'name');
  return named.length > 0 ? named : exact;
};
