import { writeFile } from 'node:fs/promises';
import { Inject, Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Installation } from '../hosts/installation.ts';

/**
 * Lets `scripts/enrol.sh` recognise a host on which this installation runs, by the name of a process. A container hides its host's keys and
 * machine id from the service, but not the service from its host.
 */
@Injectable()
export class OwnServer implements OnModuleInit {
  private readonly log = new Logger('tunnels');

  constructor(
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  async onModuleInit(): Promise<void> {
    if (!this.config.tunnels) return;
    // `process.title` would also overwrite the command line.
    await writeFile(`/proc/self/task/${process.pid}/comm`, await this.processName()).catch(
      ({ code }: NodeJS.ErrnoException) =>
        this.log.warn(`the process cannot be named (${code}), so an invitation command may work on this server`),
    );
  }

  /** Linux allows 15 characters. The id of an installation ends with random ones. */
  async processName(): Promise<string> {
    return `umpire-${(await this.installation.id()).slice(-8)}`;
  }
}
