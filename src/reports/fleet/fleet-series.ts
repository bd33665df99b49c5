import type { Tally } from '../../guests/rules/protection.ts';
import type { NodeLine } from '../../votes/rules/lines/line.ts';
import { isCurrent, stateNow } from '../../votes/rules/state-now.ts';
import { DAY_MS, SECOND_MS, type Instant } from '../../kernel/time.ts';
import { GaugeFamily, labelText } from '../../platform/metrics/exposition.ts';
import type { InstanceHealth, JobCount } from './fleet.store.ts';
import type { ClusterFigures, ConformanceFigures, CheckedArbiter, QnetdFigures } from './series.store.ts';

/** What is known about the maintenance of a cluster or a qnetd. */
export interface Maintenance {
  readonly isOpen: boolean;
  /** It is not ok, and needs no attention because of that window. */
  readonly isAnnounced: boolean;
}

/** The fleet metrics of one scrape. */
export class FleetSeries {
  /** In the order in which they are declared. */
  readonly #families: GaugeFamily[] = [];
  readonly #state = this.#gauge(
    'umpire_vote_state',
    'Always 1. The labels state and presence describe the vote of the cluster.',
  );
  readonly #since = this.#gauge('umpire_vote_state_since_timestamp_seconds', 'When the cluster entered its state.');
  readonly #losses = this.#gauge(
    'umpire_vote_losses_survived',
    'How many more nodes the cluster can lose, with the vote of its arbiter as it is now and without it.',
  );
  readonly #protection = this.#gauge(
    'umpire_guest_protection',
    'Always 1. The label verdict says whether all guests of the Proxmox VE cluster would restart after the loss of a node.',
  );
  readonly #guests = this.#gauge(
    'umpire_guests',
    'The guests that are needed, by whether they are protected against the loss of a node.',
  );
  readonly #ages = this.#gauge('umpire_view_age_seconds', 'Time since the last report from each source.');
  readonly #certificates = this.#gauge(
    'umpire_certificate_days_left',
    'Days until the first installed certificate expires; negative afterwards.',
  );
  readonly #overdue = this.#gauge(
    'umpire_certificate_overdue_timestamp_seconds',
    'When the renewal of that certificate is overdue: a quarter of its renewal window before it expires, but at most 30 days.',
  );
  readonly #renewalFailures = this.#gauge(
    'umpire_renewal_failures',
    'How often in a row the renewal of the cluster or qnetd was refused or undone. Missing if it was not.',
  );
  readonly #maintenance = this.#gauge(
    'umpire_maintenance',
    '1 while a maintenance window covers the cluster or qnetd, otherwise missing.',
  );
  readonly #announced = this.#gauge(
    'umpire_fault_announced',
    '1 while the cluster or qnetd is not ok, and an open maintenance window had announced that, otherwise missing. A lost quorum needs a window that stops the whole cluster.',
  );
  readonly #owners = this.#gauge('umpire_qnetd_info', 'Always 1. The label customer says whose own qnetd it is.');
  readonly #roundTrips = this.#gauge(
    'umpire_line_round_trip_seconds',
    'The mean time from the arbiter to the node and back, over the last hour.',
  );
  readonly #retransmitted = this.#gauge(
    'umpire_line_retransmitted_ratio',
    'The share of its packets that the arbiter had to send to the node again, over the last hour.',
  );
  readonly #reconnections = this.#gauge(
    'umpire_line_reconnections',
    'How often the device of the node reconnected in the last hour, not counting outages and jobs.',
  );
  readonly #conformance = this.#gauge(
    'umpire_conformance',
    'Always 1. The label state says whether the cluster or arbiter met all rules at the last check, apart from those that are only due.',
  );
  readonly #checks = this.#gauge('umpire_conformance_checks', 'Checks that failed or were not possible.');
  readonly #due = this.#gauge(
    'umpire_conformance_checks_due',
    'Checks that wait for files of a newer Umpire to be installed. Missing if there are none.',
  );
  readonly #arbiters = this.#gauge(
    'umpire_arbiter_state',
    'Always 1. The label state is the result of the last check of the qnetd.',
  );
  readonly #clients = this.#gauge('umpire_arbiter_clients', 'Clients connected to the qnetd.');
  readonly #jobs = this.#gauge('umpire_jobs', 'Jobs that are queued, running or frozen.');
  readonly #frozen = this.#gauge('umpire_service_frozen', '1 during a change freeze, otherwise 0.');
  readonly #read = this.#gauge(
    'umpire_fleet_read',
    '0 if the database could not be read for this scrape, otherwise 1.',
  );

  constructor(private readonly now: Instant) {}

  cluster(figures: ClusterFigures, maintenance: Maintenance, guests?: Tally): void {
    const { clusterId, cluster, customer, arbiter, vote, certificate, readings } = figures;
    const labels = labelText({ customer, cluster, arbiter, cluster_id: clusterId });
    const state = stateNow(vote, this.now);
    const presence = state === 'unknown' ? 'unknown' : (vote?.presence ?? 'unknown');
    this.#state.set(`${labels},state="${state}",presence="${presence}"`, 1);
    const since = vote?.state === state ? vote.since : vote?.freshUntil;
    if (since) this.#since.set(labels, since / SECOND_MS);
    if (vote && isCurrent(vote, this.now)) this.#lossesOf(labels, vote.lossesWithArbiter, vote.lossesWithoutArbiter);
    if (vote && isCurrent(vote, this.now)) for (const line of vote.lines?.nodes ?? []) this.#lineOf(labels, line);
    for (const { source, at } of readings) this.#ages.set(`${labels},source="${source}"`, this.#age(at));
    if (certificate) this.#certificates.set(`${labels},purpose="client"`, this.#daysTo(certificate.notAfter));
    if (certificate) this.#overdue.set(`${labels},purpose="client"`, certificate.overdueAt / SECOND_MS);
    this.#workOn(labels, maintenance, figures.renewalFailures);
    if (figures.conformance) this.#conformanceOf(labels, figures.conformance);
    if (guests && guests.verdict !== 'not_applicable') this.#guestsOf(labels, guests);
  }

  instance({ arbiter, instance, row, readAt }: InstanceHealth): void {
    const labels = labelText({ arbiter, qnetd: instance });
    this.#arbiters.set(`${labels},state="${row?.state ?? 'unknown'}"`, 1);
    if (row && row.clients !== null) this.#clients.set(labels, row.clients);
    if (readAt !== null) this.#ages.set(`${labels},source="arbiter"`, this.#age(readAt));
  }

  arbiter({ arbiter, ...conformance }: CheckedArbiter): void {
    this.#conformanceOf(labelText({ arbiter }), conformance);
  }

  /** The older series of a qnetd have no customer, because another label would break the queries that join them. */
  qnetd(
    { customer, arbiter, instance: qnetd, certificates, renewalFailures }: QnetdFigures,
    maintenance: Maintenance,
  ): void {
    const labels = labelText({ customer, arbiter, qnetd });
    this.#owners.set(labels, 1);
    this.#workOn(labels, maintenance, renewalFailures);
    for (const { purpose, notAfter, overdueAt } of certificates) {
      this.#certificates.set(labelText({ arbiter, qnetd, purpose }), this.#daysTo(notAfter));
      this.#overdue.set(`${labels},purpose="${purpose}"`, overdueAt / SECOND_MS);
    }
  }

  jobs({ kind, state, jobs }: JobCount): void {
    this.#jobs.set(labelText({ kind, state }), jobs);
  }

  service({ frozen, read }: { readonly frozen?: boolean; readonly read: boolean }): void {
    if (frozen !== undefined) this.#frozen.set('', frozen ? 1 : 0);
    this.#read.set('', read ? 1 : 0);
  }

  parts(): readonly Buffer[] {
    return this.#families.flatMap((family) => family.parts());
  }

  #gauge(name: string, help: string): GaugeFamily {
    const family = new GaugeFamily(name, help);
    this.#families.push(family);
    return family;
  }

  #workOn(labels: string, { isOpen, isAnnounced }: Maintenance, renewalFailures: number): void {
    if (isOpen) this.#maintenance.set(labels, 1);
    if (isAnnounced) this.#announced.set(labels, 1);
    if (renewalFailures > 0) this.#renewalFailures.set(labels, renewalFailures);
  }

  #lossesOf(labels: string, withArbiter: number | null, withoutArbiter: number | null): void {
    if (withArbiter !== null) this.#losses.set(`${labels},with="arbiter"`, withArbiter);
    if (withoutArbiter !== null) this.#losses.set(`${labels},with="nodes-alone"`, withoutArbiter);
  }

  #guestsOf(labels: string, { verdict, counts }: Tally): void {
    this.#protection.set(`${labels},verdict="${verdict}"`, 1);
    this.#guests.set(`${labels},protected="yes"`, counts.protected);
    this.#guests.set(`${labels},protected="no"`, counts.total - counts.protected - counts.unknown);
    this.#guests.set(`${labels},protected="unknown"`, counts.unknown);
  }

  #lineOf(cluster: string, { nodeId, roundTripMs, retransmittedPercent, reconnections }: NodeLine): void {
    const labels = `${cluster},node_id="${nodeId}"`;
    if (roundTripMs !== null) this.#roundTrips.set(labels, roundTripMs / SECOND_MS);
    if (retransmittedPercent !== null) this.#retransmitted.set(labels, retransmittedPercent / 100);
    if (reconnections !== null) this.#reconnections.set(labels, reconnections);
  }

  #conformanceOf(labels: string, { state, failed, unseen, due }: ConformanceFigures): void {
    this.#conformance.set(`${labels},state="${state}"`, 1);
    this.#checks.set(`${labels},result="failed"`, failed);
    this.#checks.set(`${labels},result="unknown"`, unseen);
    if (due > 0) this.#due.set(labels, due);
  }

  #age(at: Instant): number {
    return Math.max(0, this.now - at) / SECOND_MS;
  }

  #daysTo(at: Instant): number {
    return Math.round(((at - this.now) / DAY_MS) * 1_000) / 1_000;
  }
}
