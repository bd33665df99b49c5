import { Injectable } from '@nestjs/common';
import { In, IsNull, Not } from 'typeorm';
import { chunksOf } from '../kernel/chunks.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows, replaceRow } from '../platform/database/rows.ts';
import { subjectIdOf } from './rules/alert-cause.ts';
import type { Sighting } from './rules/sighting.ts';
import { SightingRow } from './incident.entity.ts';

const rowOf = (sighting: Sighting): SightingRow => ({
  ...sighting,
  openKey: `${subjectIdOf(sighting)} ${sighting.key}`,
  version: sighting.version + 1,
});

/** The methods take no scope, because only rounds use them. */
@Injectable()
export class SightingsStore {
  open(session: Session): Promise<Sighting[]> {
    return entityRows(session, SightingRow, "WHERE open_key > '' ORDER BY open_key", []);
  }

  /** @returns false if one of them has changed since it was read */
  async save(tx: Transaction, sightings: readonly Sighting[]): Promise<boolean> {
    await insertRows(tx, SightingRow, ...sightings.filter(({ version }) => version === 0).map(rowOf));
    for (const one of sightings.filter(({ version }) => version > 0))
      if (!(await replaceRow(tx, SightingRow, rowOf(one), one.version))) return false;
    return true;
  }

  async delete(tx: Transaction, ids: readonly string[]): Promise<void> {
    for (const some of chunksOf(ids)) await tx.manager.delete(SightingRow, { id: In(some) });
  }

  /** Those of a resolved incident only say which clusters it had. */
  async close(tx: Transaction, incidentId: string): Promise<void> {
    const closed = { openKey: null, version: () => 'version + 1' };
    await tx.manager.update(SightingRow, { incidentId, openKey: Not(IsNull()) }, closed);
  }
}
