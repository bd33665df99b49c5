import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { makeProgram } from '../../../src/cli/program.ts';
import { Secret } from '../../../src/platform/crypto/secret.ts';
import { generateSshKey } from '../../../src/platform/crypto/ssh-keys.ts';
import { IN_A_SHELL, User } from '../../cli/user.ts';
import { commandsBelow } from '../../released/interfaces.ts';
import { startWebServer, type WebServer } from '../../unit/platform/webhook/web-server.ts';
import { ADMIN_TOKEN } from '../app.ts';
import { startJobsApp, type JobsApp } from '../changes/jobs-app.ts';
import { ALLOWED } from '../delivery/receiver.ts';
import { CLUSTER_NAME } from '../fake-cluster.ts';
import { RealClock } from './real-clock.ts';
import { SealedStore } from '../../../src/access/sealing/sealed.store.ts';
import { Keyring, unseal } from '../../../src/platform/crypto/sealing.ts';
import { freePort } from '../../machine/free-port.ts';
import { TestIssuer } from '../access/issuer.ts';

/** In this order. `$C` is the cluster, `$HOOK` a secret URL, and `$HOST` a closed port. Jobs stop at their plan, as nobody says yes. */
const LINES =
  `status --briefing; incidents; alerts; clusters; customers; arbiters; check; open; vote $C; verify $C; wait $C; conformance $C; history
  what-if $C --down 1; guests; restart-safe north
  notify $HOOK; notify $HOOK --format slack --name new; notify $HOOK --format ntfy --name new --credential-file key --yes
  notify $HOOK/refuses --format slack; notify list; notify test chat; notify test $HOOK; notify monthly-test chat on
  notify enable chat; notify remove new --yes; rule vote_lost on
  take $C; ticket $C psa:1; mute $C 1h; resolve $C; maintenance $C 1h; maintenance list; maintenance cancel $C
  patch $C --plan; locks; locks release $C; locks break $C
  onboard $C --plan --no-ssh; import clusters.csv --check; export; apply fleet.yaml --plan; apply fleet.yaml --yes; apply broken.yaml
  add customer Other; invite --customer Other --no-wait; invitations; invitations keep; invitations revoke Other; tunnels; tunnels delete none
  tunnels replace-keys --status; tunnels move; reconcile $C; start-device $C; move $C --to north; keys; keys confirm $C; keys separate
  agent install $C --report-to $UMPIRE_URL; agent remove $C; restrict $C; window; remove $C; offboard $C; forget $C; retire north --customer Other; erase Other
  add arbiter $HOST; add standby $HOST; add cluster $HOST --customer Other; add jump-host $HOST; add login own --key key.pem
  rename north north; tag ring-1 $C; jump-hosts; prepare north; vote-address north; firewall north; redirect north --customer Other; test-arbiter north
  test-standby north; proofs north; rebuild north $HOST; promote north; renewals list; renewals set --lifetime 90d; certificates; rotate $C; revoke $C --node 1 --reason superseded
  jobs; watch $C; log $C; stop $C; retry $C; undo $C; abandon $C; campaign list; campaign rotate $C --reason r
  campaign move $C --to north --reason r; campaign reconcile $C --reason r; campaign ca-rollover --arbiter north --reason r
  campaign watch; campaign pause; campaign resume; campaign abort
  approvals; approve none; reject none because; freeze because --yes; unfreeze --yes
  report access --format json; schedules list; schedules add access; schedules remove access; status-page Other; audit; audit verify
  set UMPIRE_HEARTBEAT_URL=$HOOK --context other; set $HOOK; backup; restore --drill key
  login $UMPIRE_URL <token; context; whoami; logout; colleagues add bob; colleagues; colleagues remove bob --yes
  tokens keep; tokens drop bob
  api GET webhooks; api GET ssh-credentials; api GET tokens; help all; completion bash`.split(/;\s|\n\s+/);

/** Their first subcommand, or a list of them, is all that they show. */
const GROUPS = ['add', 'agent', 'campaign', 'schedules', 'lost-key', 'tokens'];

/** They change this machine, or need a stopped Umpire. test/e2e/manual/reader.ts searches what they print. */
const ON_THE_SERVER = /^(install|uninstall|serve|tls|take-over|add local-arbiter|lost-key (reset|authorize|rollover))$/;

/** Every text that the database has sealed, by its column. */
const sealedIn = async ({ umpire, database }: JobsApp): Promise<Map<string, string[]>> => {
  const store = umpire.app.get(SealedStore, { strict: false });
  const keyring = umpire.app.get(Keyring, { strict: false });
  const texts = new Map<string, string[]>();
  for (const column of store.columns(database.read)) {
    const stored = await store.notSealedWith(database.read, column, 'no key', { skipped: 0, limit: 1_000 });
    const opened = stored.map(({ sealed, place }) => unseal(sealed, place, keyring));
    texts.set(
      `${column.table}.${column.column}`,
      opened.flatMap((text) => (text.ok ? text.value.reveal() : [])),
    );
  }
  return texts;
};

/** The end of a key, which no public key or header shares, and which is found however its lines are broken. */
const telltaleOf = (secret: string): string =>
  secret.includes('-----BEGIN') ? (secret.split('\n').findLast((line) => line.length >= 60) ?? secret) : secret;

describe('no command prints a stored secret (invariant 51)', () => {
  let app: JobsApp;
  let web: WebServer;
  let user: User;
  let issuer: TestIssuer;
  let secrets: string[];

  beforeAll(async () => {
    web = await startWebServer();
    // A receiver may quote all that it was sent.
    web.answer = (response, request) =>
      void response.writeHead(request.path.includes('refuses') ? 400 : 200).end(JSON.stringify(request));
    const hook = `http://127.0.0.1:${web.port}/planted-path`;
    const login = { user: 'umpire', password: new Secret('planted-password') };
    const smtp = { host: '127.0.0.1', port: 1, isTls: false, login, from: 'umpire@msp.example' };
    const heartbeat = { url: new Secret(`${hook}/beat`), watcher: 'ping', everyMs: 15_000 } as const;
    const clock = new RealClock();
    issuer = await TestIssuer.start(clock);
    const oidc = { ...issuer.config([]), clientId: 'umpire', clientSecret: new Secret('planted-client-secret') };
    const listen = { host: '127.0.0.1', port: await freePort() };
    const tunnels = { address: listen, key: 'first', server: { runs: 'here', ...listen } } as const;
    app = await startJobsApp({ app: { clock, config: { ...ALLOWED, smtp, heartbeat, oidc, tunnels } } });
    await app.ended(await app.onboard());
    const webhook = { name: 'chat', format: 'ntfy', url: `${hook}-2?key=planted-query`, credential: 'planted-key' };
    const creation = app.admin.post('/v1/webhooks').set('Idempotency-Key', 'keeps-its-answer');
    const { id } = (await creation.send(webhook).expect(201)).body;
    await app.admin.post(`/v1/webhooks/${id}/rotate-secret`).send({}).expect(200);
    await app.admin.post(`/v1/ssh-credentials/${app.credentialId}/rotation`).expect(202);
    await app.admin.get('/v1/audit/key').expect(200);
    const { pageUrl } = (await app.admin.post(`/v1/customers/${app.customerId}/status-page`).expect(201)).body;
    const pageKey = new URL(pageUrl, app.url).searchParams.get('key') ?? '';
    const { token } = await app.tokenFor({ scopes: ['read'] });
    const key = (await generateSshKey('own')).privateKey.reveal();
    const keyFile = readFileSync(app.config.kekFile, 'utf8').trim();
    secrets = ['planted-', 'PRIVATE KEY', ADMIN_TOKEN, token, pageKey, keyFile, telltaleOf(key)];

    const service = { UMPIRE_URL: app.url, UMPIRE_TOKEN: ADMIN_TOKEN, UMPIRE_DATA: app.config.dataDirectory };
    user = new User({ ...service, C: CLUSTER_NAME, HOOK: hook, HOST: '127.0.0.1:1' }, IN_A_SHELL);
    user.file('key', 'planted-key');
    user.file('key.pem', key);
    user.file('token', ADMIN_TOKEN);
    user.file('clusters.csv', 'Customer,Node,Password\nOther,127.0.0.1,planted-cell\n');
    user.file('fleet.yaml', `webhooks: [{ name: chat, url: "${hook}-3", credentialFile: key }]`);
    user.file('broken.yaml', `webhooks: []\n]${hook}`);
  });
  afterAll(async () => {
    user[Symbol.dispose]();
    await app.close();
    await web.close();
    await issuer.close();
  });

  it('because each is tried here', () => {
    const names = commandsBelow(makeProgram(), 'umpire').map(([path]) => path.replace(/^umpire ?/, ''));
    const isTried = (name: string) => LINES.some((line) => `${line} `.startsWith(`${name} `));
    expect(
      names.filter((name) => name && !isTried(name) && !GROUPS.includes(name) && !ON_THE_SERVER.test(name)),
    ).toEqual([]);
  });

  it('and each kind of sealed secret is stored here', async () => {
    const empty = [...(await sealedIn(app))].filter(([, texts]) => texts.length === 0).map(([column]) => column);
    expect(empty).toEqual([]);
  });

  /** One test for each line, because together they can take minutes. */
  const withFlag = (flag: string) => (): void => {
    let printed = '';

    it.each(LINES)('umpire %s', async (line) => {
      // Before the command, because one that creates a secret may show it once.
      const sealed = [...(await sealedIn(app)).values()].flat().map(telltaleOf);
      const flagged = await user.run(`umpire ${line} ${flag}`);
      const { out, err } = flagged.err.includes('has no --json') ? await user.run(`umpire ${line}`) : flagged;
      printed += out;
      expect(out + err).not.toMatch(/error: (unknown|required|missing|too many)/);
      expect([...secrets, ...sealed].some((secret) => (out + err).includes(secret))).toBe(false);
    });

    it('and they have printed the records', () => expect(printed).toContain('chat'));
  };

  describe('as JSON', withFlag('--json'));
  describe('as text', { tags: 'thorough' }, withFlag(''));
  describe('as CSV', { tags: 'thorough' }, withFlag('--csv'));
});
