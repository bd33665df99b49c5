/* The hosts go on while the service stalls, so their timers are marked. */

export type Callback = ((...args: unknown[]) => void) & { readonly isOfHosts?: true };

const ofHosts = (run: () => void): Callback => Object.assign(() => run(), { isOfHosts: true } as const);

export const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(ofHosts(resolve), ms));

export const repeat = (ms: number, run: () => void): void => void setInterval(ofHosts(run), ms);
