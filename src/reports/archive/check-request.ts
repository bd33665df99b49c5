import { mayDo } from '../../access/rules/permission.ts';
import type { Caller } from '../../kernel/caller.ts';
import { forbidden, invalid } from '../../kernel/refusal.ts';
import type { FileFormat, OrderedKind } from '../rules/report-kind.ts';

/** The archive has the audit log, which the scope `report` alone does not show. @throws Refusal */
export const requireMayRead = ({ scopes }: Caller, kind: OrderedKind): void => {
  if (kind === 'audit' && !mayDo(scopes, 'read')) throw forbidden('missing_scope', { scope: 'read' });
};

/** @throws Refusal if the caller may not have this kind, or the kind has no such format */
export const formatFor = (caller: Caller, { kind, format }: { kind: OrderedKind; format?: FileFormat }): FileFormat => {
  requireMayRead(caller, kind);
  if (format !== undefined && (format === 'zip') !== (kind === 'audit'))
    throw invalid('invalid_request', { detail: 'The kind audit has only the format zip, which no other kind has.' });
  return format ?? (kind === 'audit' ? 'zip' : 'pdf');
};
