import { readdirSync, readFileSync } from 'node:fs';
import { parse } from '../../../../src/corosync/conf/parse.ts';
import type { CorosyncConf } from '../../../../src/corosync/conf/tree.ts';

const directory = new URL('../../../fixtures/corosync-conf/', import.meta.url);

/**
 * Files as Debian, Proxmox VE, pcs, crmsh and administrators write them. Those with a version in their name were written by Debian 12's
 * packages: by `pcs cluster setup` and `pcs quorum device add`, and by the functions behind `crm cluster init`, `join` and `init qdevice`.
 */
export const realFiles: readonly string[] = readdirSync(directory).toSorted();

export const realFile = (name: string): string => readFileSync(new URL(name, directory), 'latin1');

/** Parses a file that the test knows to be good. */
export const parsed = (text: string): CorosyncConf => {
  const result = parse(text);
  if (!result.ok) throw new Error(`refused: ${JSON.stringify(result.findings)}`);
  return result.value;
};

/** The value of a result that must have succeeded. */
export const valueOf = <T>(result: { ok: true; value: T } | { ok: false; findings: unknown }): T => {
  if (!result.ok) throw new Error(`refused: ${JSON.stringify(result.findings)}`);
  return result.value;
};
