import { interfacesToday } from './interfaces.ts';

/** For record.ts. Vite closes its runner after the import, and the client's streams could then no longer load their parser. */
export const INTERFACES = await interfacesToday();
