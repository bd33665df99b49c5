import { spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const STOCK = '/usr/bin/corosync-qnetd-certutil';
const TIMES = 20;

/** Certificates that a tool issues per CPU second, including its children; null if it is not installed. */
export interface ToolRates {
  readonly openssl: number | null;
  readonly stock: number | null;
}

/** What other tools need for the same: `openssl x509 -req` with a P-256 CA, and the vendor's script, which makes RSA. */
export const toolRates = (): ToolRates => {
  const directory = mkdtempSync(join(tmpdir(), 'umpire-issue-'));
  try {
    return { openssl: rateOf(directory, OPENSSL), stock: existsSync(STOCK) ? rateOf(directory, STOCK_FLOW) : null };
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
};

interface Flow {
  readonly prepare: string;
  /** Makes one certificate. */
  readonly once: string;
}

const OPENSSL: Flow = {
  prepare: `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout ca.key -out ca.pem -subj /CN=ca -days 9 &&
    openssl req -new -newkey rsa:2048 -nodes -keyout node.key -out node.csr -subj /CN=lab1`,
  once: 'openssl x509 -req -in node.csr -CA ca.pem -CAkey ca.key -set_serial 0x$RANDOM$RANDOM -days 9 -sha256 -out node.pem',
};

/** The original script, except for its hard-coded directory. */
const STOCK_FLOW: Flow = {
  prepare: `mkdir config && sed "s#^CONFIG_DIR=.*#CONFIG_DIR=$PWD/config#" ${STOCK} >certutil.sh && bash certutil.sh -i &&
    head -c 64 /dev/urandom >noise && certutil -R -s CN=lab1 -d config/nssdb -f config/nssdb/pwdfile.txt -z noise -o node.crq`,
  once: 'bash certutil.sh -s -c node.crq -n lab1',
};

const rateOf = (directory: string, { prepare, once }: Flow): number | null => {
  const seconds = (times: number): number | null => {
    const script = `for i in $(seq ${times}); do ${once} >/dev/null 2>&1 || exit 1; done; times`;
    const { status, stdout } = spawnSync('bash', ['-c', script], { cwd: directory, encoding: 'utf8' });
    return status === 0 ? childrenSeconds(stdout) : null;
  };
  if (spawnSync('bash', ['-c', prepare], { cwd: directory }).status !== 0) return null;
  const spent = seconds(TIMES);
  return spent === null ? null : TIMES / spent;
};

/** The second line of bash's `times`: what the children have used, in user and in system mode. */
const childrenSeconds = (printed: string): number =>
  [...(printed.trim().split('\n').at(-1) ?? '').matchAll(/(\d+)m([\d.]+)s/g)]
    .map(([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds))
    .reduce((sum, one) => sum + one, 0);
