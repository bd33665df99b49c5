import { loadService } from './bundle.ts';

/* The built service, with nothing changed. */
await (await loadService()).main();
