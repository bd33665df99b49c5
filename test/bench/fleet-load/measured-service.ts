import { existsSync } from 'node:fs';
import { Service } from '../../e2e/service.ts';
import type { ServiceOrder, ServiceReport } from './messages.ts';

const EXIT_UNAVAILABLE = 69;

export interface MeasuredService {
  readonly service: Service;
  readonly ask: (order: ServiceOrder) => Promise<ServiceReport>;
  readonly startMs: number;
}

export const requireBuild = (): void => {
  if (existsSync('dist/.built')) return;
  process.stderr.write('run `npm run build` first: the benchmark measures the built service\n');
  process.exit(EXIT_UNAVAILABLE);
};

/** Starts the service with in-process instrumentation. */
export const startMeasured = async (
  dataDirectory: string,
  env: Readonly<Record<string, string>>,
  main = new URL('./watched-service.ts', import.meta.url),
): Promise<MeasuredService> => {
  let hear: (report: ServiceReport) => void = () => undefined;
  const begun = performance.now();
  const service = await Service.start({
    dataDirectory,
    env,
    main: main.pathname,
    listener: (report) => hear(report as ServiceReport),
  });
  const startMs = performance.now() - begun;
  const ended = service.died().then(() => null);
  const ask = async (order: ServiceOrder): Promise<ServiceReport> => {
    const { promise, resolve } = Promise.withResolvers<ServiceReport>();
    hear = resolve;
    service.tell({ ...order });
    const report = await Promise.race([promise, ended]);
    if (report === null) throw new Error(`the service has ended:\n${service.log.slice(-3_000)}`);
    return report;
  };
  return { service, ask, startMs };
};
