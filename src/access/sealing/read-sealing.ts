import { Injectable } from '@nestjs/common';
import { error, warning, type Finding } from '../../kernel/finding.ts';
import { Keyring } from '../../platform/crypto/sealing.ts';
import { Database } from '../../platform/database/database.ts';
import { SealedStore } from './sealed.store.ts';
import type { Sealing, SealingKeyState } from './sealing.schema.ts';

/** Lists the key-encryption keys, and how many stored secrets need each. */
@Injectable()
export class ReadSealing {
  constructor(
    private readonly database: Database,
    private readonly store: SealedStore,
    private readonly keyring: Keyring,
  ) {}

  async run(): Promise<Sealing> {
    const { findings } = this.keyring.refresh();
    const sealedBy = await this.store.byKey(this.database.read);
    const ids = new Set([...this.keyring.all.map(({ id }) => id), ...sealedBy.keys()]);
    const keys = [...ids].map((id) => ({ id, role: this.roleOf(id), sealed: sealedBy.get(id) ?? 0 }));
    return { keyId: this.keyring.current.id, keys, findings: [...findings, ...keys.flatMap(findingsOf)] };
  }

  private roleOf(id: string): SealingKeyState['role'] {
    if (id === this.keyring.current.id) return 'seals';
    if (this.keyring.find(id) === null) return 'missing';
    return this.keyring.isForgotten(id) ? 'forgotten' : 'opens';
  }
}

const findingsOf = ({ id, role, sealed }: SealingKeyState): readonly Finding[] => {
  if (sealed === 0 || role === 'seals') return [];
  const params = { keyId: id, sealed };
  switch (role) {
    case 'opens':
      return [warning('kek_still_needed', 'kek', params)];
    case 'forgotten':
      return [error('kek_forgotten', 'kek', params)];
    case 'missing':
      return [error('kek_missing', 'kek', params)];
  }
};
