import { expect, it } from 'vitest';
import { onSoftToken, PIN, SoftToken } from '../../unit/certificates/x509/soft-token.ts';
import { startApp } from '../app.ts';
import { eventually } from '../changes/jobs-app.ts';

onSoftToken(() => {
  it('An unresponsive token is reported at startup, before any job needs it', async () => {
    const soft = new SoftToken();
    const app = await startApp({ config: { pkcs11: { ...soft.config, module: '/etc/hostname' } } });
    try {
      const told = await eventually(
        () => Promise.resolve(app.logged()),
        (log) => log.includes('token_unreachable'),
      );
      expect(told).not.toContain(PIN);
    } finally {
      await app.close();
      soft.remove();
    }
  });
});
