import { loadService } from '../e2e/internals.ts';
// The bundle must find the virtual timers when it is loaded.
import './virtual-time.ts';

/** The service as it is shipped. */
export const BUNDLE = await loadService();

// Node's own metrics start a timer once in each process. Started here, it never fires, and cannot give the first seed another course.
void new BUNDLE.Metrics();
