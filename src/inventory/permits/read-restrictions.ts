import { Injectable } from '@nestjs/common';
import { CustomersStore } from '../../customers/customers.store.ts';
import { ROUTINE_DIGESTS } from '../../corosync/scripts.ts';
import { withIsoTimes } from '../../kernel/iso-times.ts';
import { customerLabel } from '../../kernel/permit.ts';
import { EVERYTHING, onlyCustomer, type Scope } from '../../kernel/scope.ts';
import { Clock, isoOrNull } from '../../kernel/time.ts';
import { Database } from '../../platform/database/database.ts';
import { Installation } from '../hosts/installation.ts';
import type { DraftQuery } from './permits.schema.ts';
import { PermitsStore } from './permits.store.ts';
import { Permits } from './permits.ts';
import { supersededUntil } from './rules/stored-permits.ts';
import { outdatedParts } from './rules/restriction.ts';
import { allOpenWindows, closedFor, openWindows } from './rules/windows.ts';
import { presentSigner } from './signers.ts';

@Injectable()
export class ReadRestrictions {
  constructor(
    private readonly database: Database,
    private readonly store: PermitsStore,
    private readonly permits: Permits,
    private readonly customers: CustomersStore,
    private readonly installation: Installation,
    private readonly clock: Clock,
  ) {}

  state(scope: Scope) {
    return scope.kind === 'customer' ? this.ofCustomer(scope.customerId) : this.ofAll();
  }

  /** What a person needs to write a permit. @throws a refusal: 404 */
  async draft({ kind, customerId }: DraftQuery) {
    const stored = await this.permits.stored();
    return {
      installation: await this.installation.id(),
      issuedAfter: isoOrNull(supersededUntil(stored, { kind, customerId: customerId ?? null }, this.clock.now())),
      customers: customerId === undefined ? [] : await this.labelsOf(customerId),
      scripts: ROUTINE_DIGESTS,
    };
  }

  /** Its nodes keep their label when it is renamed. */
  private async labelsOf(customerId: string): Promise<string[]> {
    const customer = await this.customers.require(this.database.read, EVERYTHING, customerId);
    const clusters = await this.store.restrictedClusters(this.database.read, onlyCustomer(customerId));
    return [...new Set([customerLabel(customer), ...clusters.map(({ restriction }) => restriction.customer)])];
  }

  private async ofAll() {
    const clusters = await this.store.restrictedClusters(this.database.read, EVERYTHING);
    const { routine, windows } = await this.permits.stored();
    const wanted = await this.permits.wanted();
    return {
      clusters: clusters.map(({ id, customerId, restriction }) => ({
        clusterId: id,
        customerId,
        signers: restriction.signers,
        outdated: outdatedParts(restriction, wanted),
      })),
      windows: allOpenWindows(windows, this.clock.now()).map((window) => ({
        ...withIsoTimes(window, 'issuedAt', 'until'),
        closedFor: closedFor(window, windows).map((customerId) => ({ customerId })),
      })),
      signers: (await this.permits.signers()).map(presentSigner),
      routine: routine && withIsoTimes(routine, 'issuedAt'),
      signatureNeeded: clusters.length > 0 && routine?.isComplete !== true,
    };
  }

  private async ofCustomer(customerId: string) {
    const clusters = await this.store.restrictedClusters(this.database.read, onlyCustomer(customerId));
    const windows = clusters.length === 0 ? [] : (await this.permits.stored()).windows;
    return {
      clusters: clusters.map(({ id }) => ({ clusterId: id, customerId, signers: null, outdated: null })),
      windows: openWindows(windows, customerId, this.clock.now()).map((window) => ({
        ...withIsoTimes(window, 'issuedAt', 'until'),
        closedFor: [],
        signerName: null,
        signerFingerprint: null,
      })),
      signers: [],
      routine: null,
      signatureNeeded: null,
    };
  }
}
