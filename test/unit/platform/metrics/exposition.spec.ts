import { describe, expect, it } from 'vitest';
import { customerOf, EVERYTHING, onlyCustomer } from '../../../../src/kernel/scope.ts';
import { GaugeFamily, labelText } from '../../../../src/platform/metrics/exposition.ts';
import { Metrics } from '../../../../src/platform/metrics/metrics.ts';
import { toldText } from './told-text.ts';

describe('labels', () => {
  it('are escaped, so that no name can end them or begin a line of its own', () => {
    expect(labelText({ customer: 'a"} 1\nup 1 \\', cluster: 'c1' })).toBe(
      String.raw`customer="a\"} 1\nup 1 \\",cluster="c1"`,
    );
  });

  it('that are empty are left out', () => {
    expect(labelText({ customer: '', cluster: 'c1' })).toBe('cluster="c1"');
  });
});

describe('a family of gauges', () => {
  it('is contiguous, with help and type first', () => {
    const family = new GaugeFamily('umpire_x', 'What it is.');
    family.set('a="1"', 2);
    family.set('', -0.5);
    expect(Buffer.concat(family.parts()).toString()).toBe(
      '# HELP umpire_x What it is.\n# TYPE umpire_x gauge\numpire_x{a="1"} 2\numpire_x -0.5\n',
    );
  });

  it('keeps all lines of a large fleet, in their order', () => {
    const family = new GaugeFamily('umpire_x', 'What it is.');
    const customers = Array.from({ length: 10_000 }, (_, index) => `Müller ${index}`);
    for (const [index, customer] of customers.entries()) family.set(labelText({ customer }), index);
    const [, , ...lines] = Buffer.concat(family.parts()).toString().trimEnd().split('\n');
    expect(lines).toEqual(customers.map((customer, index) => `umpire_x{customer="${customer}"} ${index}`));
  });
});

describe('metrics', () => {
  it('from other sources follow the process’s own, and concurrent scrapes share one reading', async () => {
    const metrics = new Metrics();
    let reads = 0;
    metrics.add(() => Promise.resolve([Buffer.from(`# read ${(reads += 1)}\n`)]));
    const [first, second] = await Promise.all([toldText(metrics), toldText(metrics)]);
    expect(first).toMatch(/process_cpu_seconds_total[^]*\n# read 1\n$/);
    expect(second).toBe(first);
    expect(await toldText(metrics)).toMatch(/# read 2\n$/);
  });

  it('of the fleet are included only for a given scope, and never shared between scopes', async () => {
    const metrics = new Metrics();
    metrics.addFleetSource((scope) => Promise.resolve([Buffer.from(`# of ${customerOf(scope) ?? 'all'}\n`)]));
    const scopes = [null, EVERYTHING, onlyCustomer('a'), onlyCustomer('b')];
    const texts = await Promise.all(scopes.map((scope) => toldText(metrics, scope)));
    expect(texts.map((text) => /# of (.*)\n$/.exec(text)?.[1])).toEqual([undefined, 'all', 'a', 'b']);
    expect(await toldText(metrics)).not.toContain('# of');
  });
});
