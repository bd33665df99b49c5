import { conflict, Refusal } from '../kernel/refusal.ts';

/** @param detail a complete sentence */
export const foundDamaged = (detail: string): Refusal => conflict('audit_log_damaged', { detail });

/** Rows of the log were changed or deleted. @param how completes the sentence */
export const damaged = (how: string): Refusal =>
  foundDamaged(`The audit log was changed: ${how}. Run "umpire audit verify" to find out where.`);

export const isDamage = (thrown: unknown): thrown is Refusal =>
  thrown instanceof Refusal && thrown.code === 'audit_log_damaged';
