import { Injectable } from '@nestjs/common';
import type { EntityTarget, ObjectLiteral } from 'typeorm';
import type { SealedField } from '../../platform/crypto/sealing.ts';
import type { Session, Transaction } from '../../platform/database/database.ts';

/** A column that holds sealed texts. */
export interface SealedColumn {
  readonly table: string;
  readonly column: string;
  readonly entity: EntityTarget<ObjectLiteral>;
  readonly property: string;
  /** The properties of its primary key. */
  readonly keys: readonly string[];
}

/** A sealed text and its place. */
export interface SealedText {
  readonly sealed: string;
  readonly row: Readonly<Record<string, string>>;
  readonly place: SealedField;
}

/** All columns with sealed texts have this prefix, and no others: `test/features/access/sealing/sealed-columns.spec.ts`. */
const SEALED = /^sealed_/;

/** The number of sealed texts, by key id. */
export type SealedByKey = ReadonlyMap<string, number>;

/** The sealed texts of all tables. It finds the columns in the entities, so none can be forgotten. */
@Injectable()
export class SealedStore {
  columns({ manager }: Session): readonly SealedColumn[] {
    return manager.dataSource.entityMetadatas.flatMap(({ tableName, target, columns, primaryColumns }) =>
      columns
        .filter(({ databaseName }) => SEALED.test(databaseName))
        .map(({ databaseName, propertyName }) => ({
          table: tableName,
          column: databaseName,
          entity: target,
          property: propertyName,
          keys: primaryColumns.map((key) => key.propertyName),
        })),
    );
  }

  /** A sealed text begins with `v1:<key id>:`. Any other text is counted under its own characters. */
  async byKey(session: Session): Promise<SealedByKey> {
    const sums = new Map<string, number>();
    for (const { entity, property } of this.columns(session)) {
      const counted = await session.manager
        .createQueryBuilder(entity, 'row')
        .select(`substr(row.${property}, 4, 16)`, 'key')
        .addSelect('COUNT(*)', 'texts')
        .where(`row.${property} IS NOT NULL`)
        .groupBy(`substr(row.${property}, 4, 16)`)
        .getRawMany<{ key: string; texts: string | number }>();
      for (const { key, texts } of counted) sums.set(key, (sums.get(key) ?? 0) + Number(texts));
    }
    return sums;
  }

  /**
   * Texts of a column that are not sealed with this key, in a fixed order.
   * @param skipped how many to leave out, because they cannot be opened
   */
  async notSealedWith(
    session: Session,
    { table, column, entity, property, keys }: SealedColumn,
    keyId: string,
    { skipped, limit }: { readonly skipped: number; readonly limit: number },
  ): Promise<readonly SealedText[]> {
    const query = session.manager
      .createQueryBuilder(entity, 'row')
      .select(`row.${property}`, 'sealed')
      .where(`row.${property} IS NOT NULL AND row.${property} NOT LIKE :own`, { own: `v1:${keyId}:%` });
    keys.forEach((key, index) => query.addSelect(`row.${key}`, `key${index}`).addOrderBy(`row.${key}`));
    const rows = await query.offset(skipped).limit(limit).getRawMany<Record<string, string>>();
    return rows.map((row) => {
      const values = keys.map((_, index) => row[`key${index}`] ?? '');
      return {
        sealed: row['sealed'] ?? '',
        row: Object.fromEntries(keys.map((key, index) => [key, values[index] ?? ''])),
        place: { table, column, id: values.join(' ') },
      };
    });
  }

  /** @returns false when the text was changed or deleted in the meantime */
  async replace(
    tx: Transaction,
    { entity, property }: SealedColumn,
    { row, sealed }: SealedText,
    resealed: string,
  ): Promise<boolean> {
    const { affected } = await tx.manager.update(entity, { ...row, [property]: sealed }, { [property]: resealed });
    return affected === 1;
  }
}
