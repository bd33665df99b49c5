import { code, page, table } from './markdown.ts';

/** @param exposition the answer of `/metrics` */
export const metricsPage = (exposition: string): string => {
  const families = [...exposition.matchAll(/^# HELP (umpire_\w+) (.*)\n# TYPE \1 (\w+)$/gm)];
  const rows = families.map(([, name = '', help = '', type = '']) => [code(name), type, help]);
  return page('Metrics', 'the answer of /metrics', [
    'What [Prometheus](../how-to/monitoring.md#prometheus-and-grafana) reads, besides the usual `process_…` and `nodejs_…`.',
    table(
      ['metric', 'type', 'meaning'],
      rows.toSorted(([one = ''], [other = '']) => one.localeCompare(other, 'en')),
    ),
  ]);
};
