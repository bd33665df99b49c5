import { Injectable } from '@nestjs/common';
import { Database } from '../../platform/database/database.ts';
import { enrolmentScript, type ScriptParts } from './enrolment-texts.ts';
import { OwnServer } from './own-server.ts';
import { keysIn, TunnelKeys } from './tunnel-keys.ts';

/** Makes the script that sets up a tunnel, with the keys that the tunnel server has now. */
@Injectable()
export class SetupScripts {
  constructor(
    private readonly database: Database,
    private readonly keys: TunnelKeys,
    private readonly ownServer: OwnServer,
  ) {}

  async make(parts: Omit<ScriptParts, 'publicKeys' | 'processName'>): Promise<string> {
    const publicKeys = keysIn(await this.keys.all(this.database.read)).map((key) => key.publicKey);
    return enrolmentScript({ ...parts, publicKeys, processName: await this.ownServer.processName() });
  }
}
