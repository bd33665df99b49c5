import { expect } from 'vitest';
import { CONTROLLER_ADDRESS } from '../../lab/plan.ts';
import type { Manual } from './describe-manual.ts';
import { MAIL_PASSWORD, type Receivers } from './receivers.ts';

/* The commands that change settings of the installed service, with the mistakes that people make. */

const settingsOf = async ({ server }: Manual): Promise<string> =>
  (await server.run('sha256sum /etc/umpire.env; ls -R /etc/umpire*')).stdout;

const processOf = async ({ server }: Manual): Promise<string> =>
  (await server.run('systemctl show -p MainPID --value umpire')).stdout;

export const refusesWrongSettings = async (manual: Manual): Promise<void> => {
  const { reader } = manual;
  const before = [await settingsOf(manual), await processOf(manual)];
  const refused = (command: string): Promise<string> => reader.types(command, { exitCode: 2 });
  expect(await refused('umpire set UMPIRE_BACKUP_DAYS=3')).toMatch(
    /with sudo[^]*set UMPIRE_BACKUP_DAYS in Umpire's env/,
  );
  expect(await refused('sudo umpire set UMPIRE_BACKUP_DAY=3')).toContain('Did you mean UMPIRE_BACKUP_DAYS?');
  expect(await refused('sudo umpire set UMPIRE_BACKUP_DAYS=many')).toMatch(/^UMPIRE_BACKUP_DAYS must be/m);
  const locked = 'sudo flock /run/umpire-settings.lock umpire set UMPIRE_BACKUP_DAYS=3';
  expect(await reader.types(locked, { exitCode: 1 })).toContain('Another command');
  expect([await settingsOf(manual), await processOf(manual)]).toEqual(before);
  const inHome = 'sudo umpire set UMPIRE_AUDIT_CHECKPOINT_DIR=/home/anna/audit';
  expect(await reader.types(inHome, { exitCode: 1 })).toMatch(/cannot see[^]*settings are back/);
  await reader.types('sudo umpire set UMPIRE_BACKUP_DAYS=3');
  await reader.types('sudo umpire set UMPIRE_BACKUP_DAYS=');
  expect(await settingsOf(manual)).toBe(before[0]);
};

export const allowsPrivateReceiver = async (manual: Manual, { ntfy }: Receivers): Promise<void> => {
  const { reader, server } = manual;
  const before = await settingsOf(manual);
  const notify = 'umpire notify https://chat.msp.example/hooks/umpire --format mattermost';
  expect(await reader.types(`${notify} --yes`, { exitCode: 2 })).toContain('"sudo umpire notify"');
  expect(await reader.types(`sudo ${notify} </dev/null`, { exitCode: 2 })).toContain('Add --yes');
  expect(await reader.types(`sudo ${notify}`, { exitCode: 1 })).toMatch(/settings are back[^]*--ca-file/);
  expect([await settingsOf(manual), await reader.types('umpire notify list -q'), ntfy.seen]).toEqual([before, '', []]);

  expect(await reader.follows('alerts', 'sudo umpire notify https')).toContain(`Allow ${CONTROLLER_ADDRESS}, and`);
  const allowed = await server.run('grep ALLOW /etc/umpire.env');
  expect(allowed.stdout).toBe(`UMPIRE_WEBHOOK_ALLOW=${CONTROLLER_ADDRESS}/32\n`);
  expect(ntfy.seen.splice(0).map(({ path }) => path)).toEqual(['/hooks/umpire']);
  await reader.types('umpire notify remove mattermost');
};

export const setsUpMail = async (manual: Manual, { mail }: Receivers): Promise<void> => {
  const { reader, server } = manual;
  const own = `${CONTROLLER_ADDRESS}:${mail.port}`;
  const before = await settingsOf(manual);
  expect(await reader.types('umpire notify noc@msp.example', { exitCode: 1 })).toContain('sudo umpire notify');
  const mistyped = await reader.types('sudo umpire notify noc@msp.example', {
    exitCode: 1,
    meanwhile: async (running) => {
      await running.answer(/no mail server yet/, `smtp://umpire@${own}`);
      await running.answer(/come from/, 'umpire@msp.example');
      await running.answer(/Its password/, 'mistyped');
    },
  });
  expect(mistyped).toMatch(/settings are back[^]*refused the login/);
  expect([await settingsOf(manual), mail.seen]).toEqual([before, []]);

  const shown = await reader.follows('alerts', 'sudo umpire notify noc', {
    replace: ['mail.msp.example:587', own],
    meanwhile: (running) => running.answer(/Its password/, MAIL_PASSWORD),
  });
  expect(mail.seen).toMatchObject([{ from: 'umpire@msp.example', user: 'umpire', isTls: true }]);
  expect(mistyped + shown + (await server.run('journalctl -o cat')).stdout).not.toMatch(/mistyped|100%(@|25%40)/);
};

export const sendsHeartbeat = async (manual: Manual, { watcher }: Receivers): Promise<void> => {
  const url = `http://${CONTROLLER_ADDRESS}:${watcher.port}/push?msg=it's&a=$b`;
  const before = await settingsOf(manual);
  const command = manual.reader.takes('alerts', 'sudo umpire set');
  const set = (exitCode: number): Promise<string> =>
    manual.reader.types(command, { exitCode, meanwhile: (running) => running.answer(/not shown/, url) });
  watcher.answer = (response) => void response.writeHead(404).end();
  expect(await set(1)).toContain('the watcher answered 404. The earlier settings are back.');
  expect(await settingsOf(manual)).toBe(before);
  watcher.answer = (response) => void response.end('OK');
  expect(await set(0)).toContain('The watcher gets the heartbeat.');
  expect(watcher.seen.at(-1)?.path).toBe('/push?msg=it%27s&a=$b');
};
