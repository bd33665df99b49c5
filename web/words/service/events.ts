import type { AuditEvent } from '../../../client/umpire.ts';
import { EN_EVENTS } from '../../../src/reports/rules/words/en-changes.ts';

export const EVENT_WORDS: Readonly<Record<AuditEvent['kind'], string>> = EN_EVENTS;
