import type { Counter, Gauge, Histogram } from '@prometheus-io/client';
import type { HostAddress } from '../../kernel/names.ts';
import type { Metrics } from '../metrics/metrics.ts';
import type { OfferedHostKey } from './host-key.ts';
import { SshFailure } from './ssh-failure.ts';
import type { ConnectOptions, ScanOptions, Ssh, SshConnection, SshTarget } from './ssh.ts';

/** Seconds. A probe takes tenths of a second, an installation minutes; a black hole times out after ten seconds. */
const BUCKETS = [0.05, 0.1, 0.25, 0.5, 1, 2.5, 5, 10, 30, 120, 600];

/** Counts and times all work over SSH. No label names a host: there are thousands. */
export class MeasuredSsh implements Ssh {
  private readonly open: Gauge;
  private readonly logins: Histogram<string>;
  private readonly scripts: Histogram<string>;
  private readonly failures: Counter<'code'>;

  constructor(
    private readonly ssh: Ssh,
    metrics: Metrics,
  ) {
    this.open = metrics.gauge({ name: 'umpire_ssh_connections', help: 'SSH connections that are open.' });
    this.logins = metrics.histogram({
      name: 'umpire_ssh_login_duration_seconds',
      help: 'How long SSH logins took.',
      labelNames: ['outcome'],
      buckets: BUCKETS,
    });
    this.scripts = metrics.histogram({
      name: 'umpire_ssh_script_duration_seconds',
      help: 'How long scripts took on hosts.',
      labelNames: ['script', 'outcome'],
      buckets: BUCKETS,
    });
    this.failures = metrics.counter({
      name: 'umpire_ssh_failures_total',
      help: 'Work over SSH that failed, by the code of the failure.',
      labelNames: ['code'],
    });
  }

  async connect(target: SshTarget, options: ConnectOptions): Promise<SshConnection> {
    return this.counted(await this.timed(this.logins, {}, () => this.ssh.connect(target, options)));
  }

  readHostKey(address: HostAddress, port: number, options: ScanOptions): Promise<OfferedHostKey> {
    return this.ssh.readHostKey(address, port, options);
  }

  /** The connection is counted until it is closed, or until somebody notices that it was lost. */
  private counted(connection: SshConnection): SshConnection {
    this.open.inc();
    let isCounted = true;
    const stopCounting = (): void => {
      if (isCounted) this.open.dec();
      isCounted = false;
    };
    const checkIsOpen = (): boolean => {
      const { isOpen } = connection;
      if (!isOpen) stopCounting();
      return isOpen;
    };
    // A failure may have ended the connection.
    const measure = <T>(script: string, work: () => Promise<T>): Promise<T> =>
      this.timed(this.scripts, { script }, work).finally(checkIsOpen);
    const close = (): Promise<void> => connection.close().then(stopCounting);
    return {
      host: connection.host,
      get isOpen() {
        return checkIsOpen();
      },
      run: (command, options) => measure('command', () => connection.run(command, options)),
      script: (script, args, options) => measure(script.name, () => connection.script(script, args, options)),
      forward: (address, port) => connection.forward(address, port),
      close,
      [Symbol.asyncDispose]: close,
    };
  }

  /** Adds the label `outcome`: `ok`, or the code of the failure. */
  private async timed<T>(
    durations: Histogram<string>,
    labels: { script?: string },
    work: () => Promise<T>,
  ): Promise<T> {
    const begun = performance.now();
    let outcome = 'ok';
    try {
      return await work();
    } catch (thrown) {
      outcome = thrown instanceof SshFailure ? thrown.code : 'error';
      this.failures.inc({ code: outcome });
      throw thrown;
    } finally {
      durations.observe({ ...labels, outcome }, (performance.now() - begun) / 1_000);
    }
  }
}
