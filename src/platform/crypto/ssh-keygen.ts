import { execFile } from 'node:child_process';
import { writeFile, mkdtempDisposable } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { PERMIT_NAMESPACE, type SignedPermit } from '../../kernel/permit.ts';
import { unavailable } from '../../kernel/refusal.ts';
import { SECOND_MS } from '../../kernel/time.ts';

/* The gate asks ssh-keygen too, so the service accepts the same keys and signatures, including those of FIDO tokens. */

export interface KeyFacts {
  readonly bits: number;
  readonly fingerprint: string;
}

interface Call {
  readonly args: readonly string[];
  /** The content of each file that the arguments name. */
  readonly files: Readonly<Record<string, string>>;
  readonly input?: string;
  /** What it prints if the answer is no. Its exit code is the same as when it cannot work at all. */
  readonly refusal: RegExp;
}

const TIMEOUT_MS = 20 * SECOND_MS;
const RETRY_SECONDS = 60;

const runIn = (cwd: string, { args, input = '', refusal }: Call): Promise<string | null> =>
  new Promise((resolve, reject) => {
    const options = { cwd, env: { PATH: process.env['PATH'] }, timeout: TIMEOUT_MS };
    const child = execFile('ssh-keygen', args, options, (failure, stdout, stderr) => {
      if (!failure) resolve(stdout);
      else if (refusal.test(stdout + stderr)) resolve(null);
      else reject(unavailable('ssh_keygen_failed', RETRY_SECONDS, { reason: stderr.trim() || failure.message }));
    });
    // It may end before it has read its input.
    child.stdin?.on('error', () => undefined).end(input);
  });

const sshKeygen = async (call: Call): Promise<string | null> => {
  await using directory = await mkdtempDisposable(join(tmpdir(), 'umpire-permit-'));
  for (const [name, text] of Object.entries(call.files)) await writeFile(join(directory.path, name), text);
  return await runIn(directory.path, call);
};

/** @returns null if it is no public key @throws a refusal if ssh-keygen does not work */
export const inspectPublicKey = async (line: string): Promise<KeyFacts | null> => {
  const files = { key: `${line}\n` };
  const output = await sshKeygen({ args: ['-l', '-f', 'key'], files, refusal: /is not a (public )?key file/ });
  const [, bits, fingerprint] = /^(\d+) (SHA256:\S{43}) /.exec(output ?? '') ?? [];
  return fingerprint ? { bits: Number(bits), fingerprint } : null;
};

/**
 * @param signers the text of the gate's file of signers
 * @returns the fingerprint of the one who has signed, or null
 * @throws a refusal if ssh-keygen does not work
 */
export const verifyPermit = async ({ text, signature }: SignedPermit, signers: string): Promise<string | null> => {
  const output = await sshKeygen({
    args: ['-Y', 'verify', '-f', 'signers', '-I', 'umpire', '-n', PERMIT_NAMESPACE, '-s', 'signature'],
    files: { signers, signature: `-----BEGIN SSH SIGNATURE-----\n${signature}\n-----END SSH SIGNATURE-----\n` },
    input: text,
    refusal: /^Could not verify signature/m,
  });
  return / key (SHA256:\S{43})$/m.exec(output ?? '')?.[1] ?? null;
};
