import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gzip } from 'node:zlib';
import { Inject, Injectable } from '@nestjs/common';
import { RegularBackups } from '../backups/regular-backups.ts';
import type { StoredBackup } from '../backups/rules/schedule.ts';
import type { SessionOf } from '../changes/engine/hosts/host-work.ts';
import { ASK_STANDBY, SCRIPTS, TAKE_OVER_VOTES } from '../corosync/scripts.ts';
import { OwnStandby, type ServerPair } from '../failover/own-standby.ts';
import { StandbyCopiesStore } from '../failover/standby-copies.store.ts';
import { voteAddressOf } from '../inventory/arbiters/rules/vote-address.ts';
import type { HostSession } from '../inventory/hosts/host-session.ts';
import { HostsStore } from '../inventory/hosts/hosts.store.ts';
import { EVERYTHING } from '../kernel/scope.ts';
import type { AboutCopy } from '../kernel/standby-copy.ts';
import { MINUTE_MS, type Instant } from '../kernel/time.ts';
import { CONFIG, type Config } from '../platform/config/config.ts';
import { keyedDigest, sha256 } from '../platform/crypto/digest.ts';
import { Keyring, seal } from '../platform/crypto/sealing.ts';
import { Secret } from '../platform/crypto/secret.ts';
import { Database } from '../platform/database/database.ts';
import type { Payload } from '../platform/ssh/script.ts';
import { qnetdsText } from './rules/contents.ts';
import { backupChanges, type BackupChanges } from './rules/due.ts';
import { COPIED_SETTINGS, SettingsFiles } from './settings-files.ts';

/** Everything that a standby gets, except for the backups and the copies of the qnetds. */
interface Contents {
  readonly payload: Payload;
  /** Changes whenever the copy has to. It says nothing about the secrets. */
  readonly digest: string;
  /** Of the key file, as sha256sum prints it. */
  readonly keyDigest: string;
}

/** Small enough for little memory on both sides, and for jobs to get their turn on the standby in between. */
const PIECE_BYTES = 4 * 2 ** 20;
const PIECE_MS = 5 * MINUTE_MS;

const compress = promisify(gzip);

/** It appears on the standby complete or not at all. @param replaced the backups that are deleted there afterwards */
const sendBackup = async (
  standby: HostSession,
  directory: string,
  name: string,
  replaced: readonly string[],
): Promise<void> => {
  const digest = createHash('sha256');
  let offset = 0;
  const put = async (piece: Buffer, ...last: string[]): Promise<void> => {
    const payload = { PAYLOAD_PIECE: (await compress(piece, { level: 1 })).toString('base64') };
    await standby.change(SCRIPTS.putBackup, { args: [name, String(offset), ...last], payload, timeoutMs: PIECE_MS });
    offset += piece.length;
  };
  const pieces: AsyncIterable<Buffer> = createReadStream(join(directory, name), { highWaterMark: PIECE_BYTES });
  for await (const piece of pieces) {
    digest.update(piece);
    await put(piece);
  }
  await put(Buffer.alloc(0), digest.digest('hex'), ...replaced);
};

/** Puts the stopped copy of Umpire on the standby: its settings, its scripts and the backups. */
@Injectable()
export class SendCopy {
  constructor(
    private readonly database: Database,
    private readonly own: OwnStandby,
    private readonly copies: StandbyCopiesStore,
    private readonly settings: SettingsFiles,
    private readonly keyring: Keyring,
    private readonly backups: RegularBackups,
    private readonly hosts: HostsStore,
    @Inject(CONFIG) private readonly config: Config,
  ) {}

  /** @throws if the settings or the key file cannot be read */
  async contentsFor({ arbiter, standby, copy }: ServerPair): Promise<Contents> {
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

  /** @param there the backups that the standby has */
  async backupsFor({ copy }: ServerPair, there: readonly StoredBackup[], now: Instant): Promise<BackupChanges> {
    const days = this.config.backups?.days ?? Infinity;
    const here = await this.backups.list();
    const installedAt = (await this.hosts.findInstallation(this.database.read))?.createdAt ?? now;
    return backupChanges({ here, there, requestedAt: copy.requestedAt, installedAt, days, now });
  }

  /** @returns whether this server can ask the standby at its boot */
  async putContents(
    sessionOf: SessionOf,
    { arbiter, standby }: ServerPair,
    server: string,
    { payload, digest }: Contents,
  ): Promise<boolean> {
    const own = [voteAddressOf(arbiter), String(arbiter.sshPort)];
    const credential = await this.hosts.findCredential(this.database.read, EVERYTHING, standby.credentialId);
    const other = [credential?.user ?? 'root', standby.address, String(standby.sshPort), voteAddressOf(standby)];
    const first = await sessionOf(arbiter).change(SCRIPTS.putAsk, { args: ['key'] });
    const second = await sessionOf(standby).change(SCRIPTS.putCopy, {
      args: [server, ...own, digest],
      payload: { ...payload, PAYLOAD_FIRST: first },
    });
    const said = await sessionOf(arbiter).change(SCRIPTS.putAsk, {
      args: ['put', ...own, ...other],
      payload: { PAYLOAD_PROGRAM: ASK_STANDBY.text, PAYLOAD_STANDBY: second },
    });
    return said.trim() === 'standby';
  }

  async putBackups(sessionOf: SessionOf, { standby }: ServerPair, { send, remove }: BackupChanges) {
    for (const backup of send) {
      const replaced = backup === send.at(-1) ? remove.map(({ name }) => name) : [];
      await sendBackup(sessionOf(standby), this.config.backups?.directory ?? '', backup.name, replaced);
    }
  }
}
