import { conflict, Refusal } from '../kernel/refusal.ts';

/** @param detail a complete sentence */
export const foundDamaged = (detail: string): Refusal => conflict('audit_log_damaged', { detail });

/** Rows of the log were changed or deleted. @param how completes the sentence */
export const damaged = (how: string): Refusal =>
  foundDamaged(
    `The audit log was changed: ${how}. On the server, "umpire audit verify" with --database or --postgres finds the place.`,
  );

export const isDamage = (thrown: unknown): thrown is Refusal =>
  thrown instanceof Refusal && thrown.code === 'audit_log_damaged';
