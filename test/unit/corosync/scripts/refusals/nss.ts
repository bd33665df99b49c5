import { readFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { expect } from 'vitest';
import type { IssuedCertificate } from '../../../../../src/certificates/x509/issue.ts';
import { readRequest } from '../../../../../src/certificates/x509/request.ts';
import { caNickname, Nickname, TrustFlags } from '../../../../../src/corosync/qnetd/nss.ts';
import { SCRIPTS } from '../../../../../src/corosync/scripts.ts';
import { sha256 } from '../../../../../src/platform/crypto/digest.ts';
import type { Script } from '../../../../../src/platform/ssh/script.ts';
import { makeAuthority, must, orderFor, type TestAuthority } from '../../../certificates/x509/authority.ts';
import { Sandbox } from '../sandbox/sandbox.ts';
import { LIVE, OLD, STAGE } from './databases.ts';
import { change, type Args, type Run, type Step } from './table.ts';

/* A node's NSS databases for the real tools. They are made once, by the real scripts, and copied into each sandbox. */

export const [FIRST_CA, SECOND_CA, THIRD_CA] = await Promise.all([
  makeAuthority('p256'),
  makeAuthority('p256'),
  makeAuthority('p256'),
]);

export const issue = async (authority: TestAuthority, request: Uint8Array | string): Promise<IssuedCertificate> => {
  const order = orderFor(authority, 'client', must(readRequest(request, 'request')));
  return must(await authority.issuer.issue(order, authority.profile('client')));
};

const OTHER_REQUEST = readFileSync(
  new URL('../../../../fixtures/certificates/request-p256.pem', import.meta.url),
  'utf8',
);
/** A certificate whose key the node does not have. */
export const OTHER_CERTIFICATE = await issue(FIRST_CA, OTHER_REQUEST);

export const requestKey = (stage: string, ...from: Args): Run => change(SCRIPTS.requestKey, [stage, 'lab1', ...from]);

export const complete = (
  script: Script,
  stage: string,
  { der, pem }: Pick<IssuedCertificate, 'der' | 'pem'>,
  ca = FIRST_CA.ca.pem,
): Run =>
  change(
    script,
    [stage, LIVE, Nickname.clusterCert, 'lab1', 'C', TrustFlags.caOnNode, 'root', sha256(der), Nickname.qnetCa],
    {
      PAYLOAD_CA: ca,
      PAYLOAD_CERTIFICATE: pem,
    },
  );

/** Adds a certificate to the live database, as a person would. */
export const added =
  (nickname: string, trust: string, { pem }: IssuedCertificate): Step =>
  async (host) => {
    const add = `certutil -A -n '${nickname}' -t ${trust} -a -d sql:${LIVE} -f ${LIVE}/pwdfile.txt`;
    expect(await host.shell(add, pem)).toMatchObject({ exitCode: 0 });
  };

const copyOf = (source: Sandbox): Step => {
  const paths = [...source.files(dirname(LIVE)).keys()];
  // pkcs11.txt names its own directory, and NSS creates it again.
  const files = paths.filter((path) => path !== LIVE && !path.endsWith('pkcs11.txt'));
  const contents = files.map((path) => [path, readFileSync(source.path(path))] as const);
  return (host) => {
    for (const [path, content] of contents) host.write(path, content);
    host.link(LIVE, basename(OLD));
  };
};

const build = async () => {
  using host = new Sandbox();
  const succeed = async (run: Run): Promise<string> => {
    const { exitCode, stdout, stderr } = await run(host);
    expect(exitCode, stderr).toBe(0);
    return stdout;
  };
  const first = await issue(FIRST_CA, Buffer.from(await succeed(requestKey(OLD)), 'base64'));
  await succeed(complete(SCRIPTS.installCertificates, OLD, first));
  await added(caNickname(2), TrustFlags.caOnNode, SECOND_CA.ca)(host);
  const live = copyOf(host);
  const request = Buffer.from(await succeed(requestKey(STAGE, LIVE, Nickname.clusterCert)), 'base64');
  const begun = copyOf(host);
  const certificate = await issue(FIRST_CA, request);
  await succeed(complete(SCRIPTS.buildDatabase, STAGE, certificate));
  return { live, begun, built: copyOf(host), request, certificate };
};

type Databases = Awaited<ReturnType<typeof build>>;
let databases: Promise<Databases> | undefined;

/** Nothing is built until a test asks, because NSS may be missing. */
export const withDatabases =
  <T>(choose: (built: Databases) => Promise<(host: Sandbox) => T> | ((host: Sandbox) => T)) =>
  async (host: Sandbox): Promise<Awaited<T>> =>
    await (
      await choose(await (databases ??= build()))
    )(host);

/** The live database trusts the first two CAs. */
export const liveDatabase = withDatabases(({ live }) => live);
