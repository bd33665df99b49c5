import { Injectable } from '@nestjs/common';
import {
  collectDefaultMetrics,
  Counter,
  Gauge,
  Histogram,
  Registry,
  type CounterConfiguration,
  type GaugeConfiguration,
  type HistogramConfiguration,
} from '@prometheus-io/client';
import type { Scope } from '../../kernel/scope.ts';
import type { Instant } from '../../kernel/time.ts';

/** Reads metrics in Prometheus' text format. Must not reject. */
export type Source = () => Promise<readonly Buffer[]>;
/** The same for the customers and clusters in a scope. */
export type FleetSource = (scope: Scope) => Promise<readonly Buffer[]>;

/**
 * Node's own metrics. The library cannot stop the timer and the observer that collect them, so a process has them once. Otherwise each
 * service that a test has closed would stay in memory and keep measuring.
 */
let ofNode: Registry | undefined;

const nodeMetrics = (): Registry => {
  if (ofNode) return ofNode;
  ofNode = new Registry();
  collectDefaultMetrics({ register: ofNode });
  return ofNode;
};

/** The metrics of this process in Prometheus' text format. Each module adds its own. */
@Injectable()
export class Metrics {
  private readonly registry = Registry.merge([nodeMetrics()]);
  private readonly sources: Source[] = [];
  private readonly ofFleet: FleetSource[] = [];
  private readonly readings = new Map<string, Promise<readonly Buffer[]>>();

  /** When somebody who may see the whole fleet last fetched them from this process. */
  scrapedAt: Instant | null = null;

  counter<Label extends string>(options: CounterConfiguration<Label>): Counter<Label> {
    return new Counter({ ...options, registers: [this.registry] });
  }

  /** With `collect`, the value is read at each scrape. */
  gauge<Label extends string>(options: GaugeConfiguration<Label>): Gauge<Label> {
    return new Gauge({ ...options, registers: [this.registry] });
  }

  histogram<Label extends string>(options: HistogramConfiguration<Label>): Histogram<Label> {
    return new Histogram({ ...options, registers: [this.registry] });
  }

  get contentType(): string {
    return this.registry.contentType;
  }

  /** Adds metrics that are read elsewhere at each scrape, because there are too many to keep here. */
  add(source: Source): void {
    this.sources.push(source);
  }

  /** Adds metrics about customers, which not everybody may see. */
  addFleetSource(source: FleetSource): void {
    this.ofFleet.push(source);
  }

  /**
   * All metrics. Simultaneous scrapes share one reading.
   * @param scope which part of the fleet to include; null for the process alone
   */
  parts(scope: Scope | null = null): Promise<readonly Buffer[]> {
    const key = JSON.stringify(scope);
    const reading = this.readings.get(key) ?? this.readAll(scope).finally(() => this.readings.delete(key));
    this.readings.set(key, reading);
    return reading;
  }

  private async readAll(scope: Scope | null): Promise<readonly Buffer[]> {
    const own = await this.registry.metrics();
    const fleet = scope === null ? [] : this.ofFleet.map((source) => source(scope));
    const added = await Promise.all([...this.sources.map((source) => source()), ...fleet]);
    return [Buffer.from(own), ...added.flat()];
  }
}
