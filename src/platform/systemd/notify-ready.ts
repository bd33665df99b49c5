import { execFile } from 'node:child_process';
import { promisify } from 'node:util';

/** Ends a waiting `systemctl start` (sd_notify(3)). Node cannot write to that kind of socket, so systemd's own tool does. */
export const notifyReady = async (): Promise<void> => {
  if (process.env['NOTIFY_SOCKET']) await promisify(execFile)('systemd-notify', ['--ready']);
};
