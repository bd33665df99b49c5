import type { Process } from '../conformance.ts';

/** A processor that only records the woken ids. */
export const noting = (): { readonly woken: string[]; readonly process: Process } => {
  const woken: string[] = [];
  const process: Process = (id) => {
    woken.push(id);
    return Promise.resolve('done');
  };
  return { woken, process };
};
