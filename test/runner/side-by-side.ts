/** How much may be under way at once. */
export interface Room {
  readonly works: number;
  readonly size: number;
}

/**
 * Runs tasks side by side, in order as far as they fit. Smaller ones may overtake one that does not fit yet, and
 * one that would never fit runs alone.
 * @param sizeOf how much of the room a task takes
 * @param doIt must not throw
 * @returns the results, in the order of the tasks
 */
export const sideBySide = <Work, Result>(
  works: readonly Work[],
  { works: most, size }: Room,
  sizeOf: (work: Work) => number,
  doIt: (work: Work) => Promise<Result>,
): Promise<Result[]> => {
  const waiting = [...works];
  const results = new Map<Work, Result>();
  const underWay = new Set<Work>();
  const taken = (): number => [...underWay].reduce((sum, work) => sum + sizeOf(work), 0);
  const fits = (work: Work): boolean => underWay.size === 0 || (underWay.size < most && taken() + sizeOf(work) <= size);
  return new Promise((resolve) => {
    const goOn = (): void => {
      for (let next = waiting.find(fits); next !== undefined; next = waiting.find(fits)) begin(next);
      if (underWay.size === 0) resolve(works.map((work) => results.get(work) as Result));
    };
    const begin = (work: Work): void => {
      waiting.splice(waiting.indexOf(work), 1);
      underWay.add(work);
      void doIt(work).then((result) => {
        results.set(work, result);
        underWay.delete(work);
        goOn();
      });
    };
    goOn();
  });
};
