import { readFile } from 'node:fs/promises';
import { Inject, Injectable } from '@nestjs/common';
import { ASK_STANDBY, SCRIPTS, TAKE_OVER_VOTES } from '../corosync/scripts.ts';
import { OwnStandby, type ServerPair } from '../failover/own-standby.ts';
import { StandbyCopiesStore } from '../failover/standby-copies.store.ts';
import type { Arbiter } from '../inventory/arbiters/arbiter.entity.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import { ReachHosts } from '../inventory/hosts/reach-hosts.ts';
import type { AboutCopy } from '../kernel/standby-copy.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { keyedDigest, sha256 } from '../platform/crypto/digest.ts';
import { Keyring, seal } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { Database } from '../platform/database/database.ts';
import type { Payload } from '../platform/ssh/script.ts';
import { qnetdsText } from './rules/contents.ts';
import { COPIED_SETTINGS, SettingsFiles } from './settings-files.ts';

/** Everything that a standby gets, except for the backups and the copies of the qnetds. */
export interface Contents {
  readonly payload: Payload;
  /** Changes whenever the copy has to. It says nothing about the secrets. */
  readonly digest: string;
  /** Of the key file, as sha256sum prints it. */
  readonly keyDigest: string;
}

@Injectable()
export class CopyContents {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly copies: StandbyCopiesStore,
    private readonly settings: SettingsFiles,
    private readonly reach: ReachHosts,
    private readonly keyring: Keyring,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** How the standby names this server. Its host key tells it from the servers that had this database before. */
  async serverId(arbiter: Arbiter): Promise<string> {
    return sha256((await this.reach.confirmedKeyOf(arbiter)) ?? '').slice(0, 16);
  }

  /** @throws if the settings or the key file cannot be read */
  async of({ arbiter, standby, copy }: ServerPair): Promise<Contents> {
    const copied = await this.settings.read();
    if (copied === null) throw new Error('the settings of the installed service cannot be read');
    const settings = JSON.stringify(copied);
    const key = (await readFile(this.config.kekFile, 'utf8')).trimEnd();
    const about: AboutCopy = {
      voteAddress: voteAddressOf(arbiter),
      tunnelName: this.config.tunnels?.address.host ?? null,
      standbyAddress: voteAddressOf(standby),
      nodes: await this.copies.countNodes(this.database.read, arbiter.id),
    };
    const plain = {
      PAYLOAD_PROGRAM: TAKE_OVER_VOTES.text,
      PAYLOAD_QNETDS: qnetdsText(await this.own.qnetdsOf(arbiter)),
      PAYLOAD_ABOUT: JSON.stringify(about),
    };
    const scripts = [ASK_STANDBY, SCRIPTS.putAsk, SCRIPTS.putCopy].map((script) => script.sha256);
    const everything = [plain, scripts, settings, key, copy.copiesKey, arbiter.version, standby.version];
    return {
      payload: {
        ...plain,
        PAYLOAD_SETTINGS: seal(new Secret(settings), COPIED_SETTINGS, this.keyring),
        PAYLOAD_KEY_TOKEN: copy.copiesKey ? new Secret(key) : '',
      },
      digest: keyedDigest(this.keyring.current.key, JSON.stringify(everything)),
      keyDigest: sha256(`${key}\n`),
    };
  }
}
