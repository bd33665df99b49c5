import { Injectable } from '@nestjs/common';
import { In, Raw, type FindOptionsWhere } from 'typeorm';
import { Cluster } from '../inventory/clusters/cluster.entity.ts';
import { definedOnly, type Filter, type Page, type PageRequest } from '../platform/database/page.ts';
import type { NewClusterCampaign } from './campaigns.schema.ts';
import { NOT_BEGUN } from './members.ts';
import type { MemberState } from './rules/campaign.ts';
import type { VoteChange } from './rules/losses.ts';
import { instant, type Instant } from '../kernel/time.ts';
import type { Session, Transaction } from '../platform/database/database.ts';
import { entityRows, insertRows, marks, plainRows, updateRow } from '../platform/database/rows.ts';
import { narrowed, ownedBy, EVERYTHING, type Scope } from '../kernel/scope.ts';
import { Campaign, CampaignMember } from './campaign.entity.ts';
import { withItem } from '../platform/database/like.ts';
import { listPage, type List } from '../platform/database/list.ts';
import type { ListFilter } from '../kernel/list-filter.ts';

const CAMPAIGNS: List<Campaign> = { table: Campaign, begin: 'createdAt', end: 'endedAt', common: ['done'] };
const MEMBERS: List<CampaignMember> = { table: CampaignMember, begin: 'begunAt', end: 'endedAt' };

const OF_CUSTOMER = `SELECT id FROM campaigns WHERE customer_id = :customerId
  UNION SELECT campaign_id FROM campaign_members WHERE customer_id = :customerId`;

type MemberFilter = ListFilter & Filter<CampaignMember, 'phase'>;
type CampaignChange = Partial<Pick<Campaign, 'state' | 'stoppedBecause' | 'lossesSince' | 'endedAt'>>;

/** Which clusters a campaign changes: those that match every given condition. */
type Selector = NewClusterCampaign['selector'];

/** PostgreSQL gives a 64-bit number as text. */
type ChangeRow = Omit<VoteChange, 'at' | 'isForeign'> & { readonly customerId: string; readonly at: number | string };

@Injectable()
export class CampaignsStore {
  find(session: Session, scope: Scope, id: string): Promise<Campaign | null> {
    return session.manager.findOneBy(Campaign, { id, ...ownedBy(scope) });
  }

  /** For the provider, `customerId` also finds its own campaigns that change a cluster of that customer. */
  page(session: Session, scope: Scope, filter: ListFilter, request: PageRequest): Promise<Page<Campaign>> {
    const { customerId, ...rest } = filter;
    if (scope.kind !== 'all' || customerId === undefined) return listPage(session, CAMPAIGNS, scope, filter, request);
    // The condition is attached to `kind`, because paging sets that of `id`.
    const kind = Raw(() => `"campaigns"."id" IN (${OF_CUSTOMER})`, { customerId });
    return listPage(session, CAMPAIGNS, scope, rest, request, { narrow: { kind } });
  }

  /** Running campaigns, and those with changes still under way. */
  async driven(session: Session): Promise<Campaign[]> {
    const underWay = await session.manager.find(CampaignMember, {
      select: { campaignId: true },
      where: { state: 'under-way' },
    });
    const where: FindOptionsWhere<Campaign>[] = [
      { state: 'running' },
      { id: In([...new Set(underWay.map(({ campaignId }) => campaignId))]) },
    ];
    return session.manager.find(Campaign, { where, order: { id: 'ASC' } });
  }

  /** The arbiters that a running campaign is rebuilding. Members that wait for something else, perhaps for days, do not count. */
  async beingRebuilt(session: Session): Promise<string[]> {
    const sql = `SELECT DISTINCT m.arbiter_id FROM campaign_members m JOIN campaigns c ON c.id = m.campaign_id
      WHERE c.kind = 'rebuild' AND c.state = 'running' AND m.state IN ('waiting', 'under-way') AND m.finding IS NULL`;
    return (await plainRows<{ arbiter_id: string }>(session, sql, [])).map(({ arbiter_id }) => arbiter_id);
  }

  members(session: Session, campaignId: string): Promise<CampaignMember[]> {
    return entityRows(session, CampaignMember, 'WHERE campaign_id = ? ORDER BY wave, id', [campaignId]);
  }

  /** How many members were refused, by the id of their campaign. */
  async skipped(session: Session, ids: readonly string[]): Promise<Map<string, number>> {
    const where = { campaignId: In([...ids]), state: 'refused' as const };
    const refused = await session.manager.find(CampaignMember, { select: { id: true, campaignId: true }, where });
    return new Map([...Map.groupBy(refused, ({ campaignId }) => campaignId)].map(([id, own]) => [id, own.length]));
  }

  /** Those of the clusters whose vote is not ok, as `customer/cluster`. */
  async troubled(session: Session, clusterIds: ReadonlySet<string>): Promise<string[]> {
    const sql = `SELECT c.id, c.name, u.name AS customer FROM vote_states v JOIN clusters c ON c.id = v.cluster_id
      JOIN customers u ON u.id = c.customer_id WHERE v.state <> 'ok' ORDER BY c.id`;
    const rows = await plainRows<{ id: string; name: string; customer: string }>(session, sql, []);
    return rows.filter(({ id }) => clusterIds.has(id)).map(({ name, customer }) => `${customer}/${name}`);
  }

  /** The customer of the qnetd of each cluster in a campaign, by the id of the cluster; null for a shared qnetd. */
  async qnetdOwners(session: Session, campaignId: string): Promise<Map<string, string | null>> {
    const sql = `SELECT c.id, i.customer_id FROM campaign_members m JOIN clusters c ON c.id = m.cluster_id
      JOIN qnetd_instances i ON i.id = c.instance_id WHERE m.campaign_id = ?`;
    const rows = await plainRows<{ id: string; customer_id: string | null }>(session, sql, [campaignId]);
    return new Map(rows.map(({ id, customer_id }) => [id, customer_id]));
  }

  memberPage(
    session: Session,
    campaignId: string,
    filter: MemberFilter,
    request: PageRequest,
  ): Promise<Page<CampaignMember>> {
    const own = { narrow: { campaignId }, broad: { phase: filter.phase } };
    return listPage(session, MEMBERS, EVERYTHING, filter, request, own);
  }

  /** The onboarded clusters that match the selector, in order of registration. */
  selected(session: Session, scope: Scope, { customerId, arbiterId, tag, clusterIds }: Selector): Promise<Cluster[]> {
    const visible = narrowed(scope, customerId);
    if (visible === null) return Promise.resolve([]);
    return session.manager.find(Cluster, {
      where: {
        state: 'onboarded',
        ...definedOnly({ arbiterId, id: clusterIds && In(clusterIds) }),
        ...(tag && { tags: Raw((tags) => `${tags} LIKE :tag ESCAPE '!'`, { tag: withItem(tag) }) }),
        ...ownedBy(visible),
      },
      order: { id: 'ASC' },
    });
  }

  /**
   * How the votes on these arbiters have changed since then, for all customers, because one qnetd serves them all.
   * @param whose the customer who owns the campaign, or null for the MSP
   */
  async voteChanges(
    session: Session,
    whose: string | null,
    arbiterIds: readonly string[],
    since: Instant,
  ): Promise<VoteChange[]> {
    if (arbiterIds.length === 0) return [];
    const sql = `SELECT t.cluster_id AS "clusterId", c.name AS "clusterName", c.arbiter_id AS "arbiterId", c.customer_id AS "customerId",
      t.at, t.presence
      FROM clusters c JOIN vote_transitions t ON t.cluster_id = c.id
      WHERE c.arbiter_id IN (${marks(arbiterIds)}) AND t.at >= ? AND t.corrected_at IS NULL ORDER BY t.at`;
    const rows = await plainRows<ChangeRow>(session, sql, [...arbiterIds, since]);
    return rows.map(({ customerId, at, ...change }) => ({
      ...change,
      at: instant(Number(at)),
      isForeign: whose !== null && whose !== customerId,
    }));
  }

  async insert(tx: Transaction, campaign: Campaign, members: readonly CampaignMember[]): Promise<void> {
    await insertRows(tx, Campaign, campaign);
    await this.insertMembers(tx, members);
  }

  async insertMembers(tx: Transaction, members: readonly CampaignMember[]): Promise<void> {
    await insertRows(tx, CampaignMember, ...members);
  }

  /** @returns false when it was changed since it was read */
  async update(tx: Transaction, { id, version }: Campaign, change: CampaignChange): Promise<boolean> {
    const result = await tx.manager.update(Campaign, { id, version }, { ...change, version: version + 1 });
    return result.affected === 1;
  }

  /** Locks the campaign until the transaction ends. @returns false when it is no longer running */
  async holdRunning(tx: Transaction, id: string): Promise<boolean> {
    const held = await tx.manager.update(Campaign, { id, state: 'running' }, { id });
    return held.affected === 1;
  }

  /** @returns false when it is no longer in state `from`, because another process was faster */
  async move(tx: Transaction, from: MemberState, member: CampaignMember): Promise<boolean> {
    const { id, state, jobId, finding, retries, notBefore, begunAt, endedAt } = member;
    const change = { state, jobId, finding, retries, notBefore, begunAt, endedAt };
    const result = await tx.manager.update(CampaignMember, { id, state: from }, change);
    return result.affected === 1;
  }

  async retryMembers(tx: Transaction, campaignId: string, states: readonly MemberState[]): Promise<void> {
    await updateRow(tx, CampaignMember, { campaignId, state: In([...states]) }, NOT_BEGUN);
  }

  async retryMember(tx: Transaction, id: string): Promise<void> {
    await updateRow(tx, CampaignMember, { id }, NOT_BEGUN);
  }
}
