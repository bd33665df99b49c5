import { loadService } from '../e2e/internals.ts';
// The bundle must find the virtual timers when it is loaded.
import './virtual-time.ts';

/** The service as it is shipped. */
export const BUNDLE = await loadService();
