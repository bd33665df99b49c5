import { writeFile } from 'node:fs/promises';
import { Inject, Injectable, Logger, type OnModuleInit } from '@nestjs/common';
import { CONFIG, type Config } from '../../platform/config/config.ts';
import { Database } from '../../platform/database/database.ts';
import { ServerKey } from '../../platform/tunnel/server-key.ts';
import { Installation } from '../hosts/installation.ts';
import { enrolmentScript } from './enrolment-texts.ts';
import { keysIn, TunnelKeys } from './tunnel-keys.ts';

/** Makes the script that sets up a tunnel, with the keys that the tunnel server has now. */
@Injectable()
export class SetupScripts implements OnModuleInit {
  private readonly log = new Logger('tunnels');

  constructor(
    private readonly database: Database,
    private readonly keys: TunnelKeys,
    private readonly installation: Installation,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /**
   * Lets `scripts/enrol.sh` recognise a host on which this installation runs, by the name of a process. A container hides its host's keys and
   * machine id from the service, but not the service from its host.
   */
  async onModuleInit(): Promise<void> {
    if (!this.config.tunnels) return;
    // `process.title` would also overwrite the command line.
    await writeFile(`/proc/self/task/${process.pid}/comm`, await this.processName()).catch(
      ({ code }: NodeJS.ErrnoException) =>
        this.log.warn(`the process cannot be named (${code}), so an invitation command may work on this server`),
    );
  }

  /** @returns with the key of the server that a line trusts when it downloads the script */
  async make(
    tunnels: NonNullable<Config['tunnels']>,
    isReusable: boolean,
  ): Promise<{ key: ServerKey; script: string }> {
    const key = new ServerKey(await this.keys.get(tunnels.key));
    const publicKeys = keysIn(await this.keys.all(this.database.read)).map(({ publicKey }) => publicKey);
    const processName = await this.processName();
    return { key, script: enrolmentScript({ server: tunnels.address, publicKeys, processName, isReusable }) };
  }

  /** Linux allows 15 characters. The id of an installation ends with random ones. */
  private async processName(): Promise<string> {
    return `umpire-${(await this.installation.id()).slice(-8)}`;
  }
}
