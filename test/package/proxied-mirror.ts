import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createServer as createTlsServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { selfSigned } from '../unit/platform/webhook/web-server.ts';

const NAME = 'nodejs.example';

export interface ProxiedMirror extends AsyncDisposable {
  /** Names the mirror and the proxy, and makes curl and apt trust the mirror. */
  readonly environment: Readonly<Record<string, string>>;
  /** The hosts that the proxy was asked for. */
  readonly asked: readonly string[];
}

/** A mirror of Node that can only be reached through a proxy. It answers every request with this archive. */
export const startProxiedMirror = async (archive: Buffer): Promise<ProxiedMirror> => {
  const tls = selfSigned(NAME);
  const mirror = createTlsServer(tls, (_request, response) => response.end(archive));
  const asked: string[] = [];
  const proxy = createServer().on('connect', ({ url = '' }, socket) => {
    asked.push(url);
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    mirror.emit('connection', socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');

  const directory = mkdtempSync(join(tmpdir(), 'umpire-mirror-'));
  const [certificate, aptSettings] = [join(directory, 'ca.pem'), join(directory, 'apt.conf')];
  writeFileSync(certificate, tls.cert);
  // Without the machine's own settings, which may name another proxy.
  writeFileSync(aptSettings, `Dir::Etc::Parts "/dev/null"; Acquire::https::CaInfo "${certificate}";\n`);
  return {
    asked,
    environment: {
      NODEJS_ORG_MIRROR: `https://${NAME}`,
      https_proxy: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}`,
      CURL_CA_BUNDLE: certificate,
      APT_CONFIG: aptSettings,
    },
    [Symbol.asyncDispose]: async () => {
      rmSync(directory, { recursive: true });
      await once(proxy.close(), 'close');
    },
  };
};
