import { Injectable } from '@nestjs/common';
import { ArbitersStore } from '../inventory/arbiters/arbiters.store.ts';
import { definedOnly, mergedPage, type Page, type PageRequest } from '../platform/database/page.ts';
import { parseInstant } from '../kernel/time.ts';
import { Database } from '../platform/database/database.ts';
import type { Scope } from '../kernel/scope.ts';
import { presentCertificate, presentFound, type CertificateQuery, presentAuthority } from './certificates.schema.ts';
import { CertificatesStore } from './certificates.store.ts';
import { customersOfOwnQnetds } from './own-qnetds.store.ts';
import { RevocationListsStore } from './revocation-lists.store.ts';
import { SightingsStore } from './sightings.store.ts';

const NOTHING = { items: [], next: null };

type Criteria = Omit<CertificateQuery, 'limit' | 'cursor'>;
type Shown = ReturnType<typeof presentCertificate> | ReturnType<typeof presentFound>;
type ShownAuthority = ReturnType<typeof presentAuthority>;

/** Lists certificates and CAs, with the places where they were seen. */
@Injectable()
export class ListCertificates {
  constructor(
    private readonly database: Database,
    private readonly certificates: CertificatesStore,
    private readonly sightings: SightingsStore,
    private readonly lists: RevocationListsStore,
    private readonly arbiters: ArbitersStore,
  ) {}

  /** Certificates that this service issued and others that it found, in one list. Newest first, by the time of issue or of the first sighting. */
  async run(scope: Scope, criteria: Criteria, request: PageRequest): Promise<Page<Shown>> {
    const [issued, found] = await Promise.all([
      this.issued(scope, criteria, request),
      this.found(scope, criteria, request),
    ]);
    return mergedPage<Shown & { id: string }>(issued, found, request);
  }

  /** The generations of the CAs, each with its revocation list. */
  async authorities(scope: Scope, instanceId: string | undefined, request: PageRequest): Promise<Page<ShownAuthority>> {
    const session = this.database.read;
    const { items, next } = await this.certificates.authorities(session, scope, definedOnly({ instanceId }), request);
    const lists = await this.lists.listsOf(session, idsOf(items));
    const seen = await this.sightings.ofAuthorities(session, scope, idsOf(items));
    const presented = items.map(async (authority) =>
      presentAuthority(authority, {
        arbiterId: (await this.arbiters.findInstance(session, authority.instanceId))?.arbiterId ?? null,
        list: lists.find(({ caId }) => caId === authority.id) ?? null,
        sightings: seen.filter(({ caId }) => caId === authority.id),
      }),
    );
    return { items: await Promise.all(presented), next };
  }

  private async issued(scope: Scope, { origin, state, purpose, ...criteria }: Criteria, request: PageRequest) {
    if (origin === 'stock' || origin === 'foreign' || state === 'found' || purpose === 'ca' || purpose === 'unknown')
      return NOTHING;
    const implied = criteria.unreplaced && ('revoked' as const);
    if (implied && state && state !== implied) return NOTHING;
    const filter = { ...criteria, state: state ?? implied, purpose, expiresBefore: instantOf(criteria) };
    const { items, next } = await this.certificates.page(this.database.read, scope, filter, request);
    const seen = await this.sightings.ofCertificates(this.database.read, scope, idsOf(items));
    const customers = await customersOfOwnQnetds(this.database.read, items);
    const presented = items.map((item) => {
      const customerId = item.customerId ?? customers.get(item.caId)?.id ?? null;
      const sightings = seen.filter(({ certificateId }) => certificateId === item.id);
      return presentCertificate({ ...item, customerId }, sightings);
    });
    return { items: presented, next };
  }

  private async found(scope: Scope, { origin, state, unreplaced, ...criteria }: Criteria, request: PageRequest) {
    if (origin === 'ours' || unreplaced || (state !== undefined && state !== 'found')) return NOTHING;
    const filter = { ...criteria, origin, expiresBefore: instantOf(criteria) };
    const { items, next } = await this.sightings.foreignPage(this.database.read, scope, filter, request);
    return { items: items.map(presentFound), next };
  }
}

const idsOf = (rows: readonly { id: string }[]): string[] => rows.map(({ id }) => id);

const instantOf = ({ expiresBefore }: Pick<Criteria, 'expiresBefore'>) =>
  expiresBefore === undefined ? undefined : (parseInstant(expiresBefore) ?? undefined);
