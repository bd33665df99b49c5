/** Node cannot run decorators, so modules of the service are the built ones. The types are those of their sources. */
export const built = <T>(path: string): Promise<T> =>
  import(new URL(`../../../dist/${path}`, import.meta.url).href) as Promise<T>;
