import { userName } from '../../kernel/names.ts';
import { wrongUsage } from '../exit.ts';
import { columnOption, type SheetColumn } from './columns.ts';
import type { Remark } from './remarks.ts';

const PROXMOX_WEB_PORT = 8006;
/** Proxmox's SPICE proxy and backup server, remote desktops, corosync and qnetd, and web interfaces. */
const OTHER_PORTS = [3128, 8007, 3389, 5900, 5403, 5404, 5405, 2224, 8000, 8080, 8443, 9090, 10_000];

/** Below 1024, a number that does not recall 22 is more likely a port of a switch, or of another service. */
const isUsualForSsh = (port: number): boolean =>
  !OTHER_PORTS.includes(port) && (port >= 1024 || String(port).includes('22'));

export const sshPortIn = (text: string, column: SheetColumn, remark: Remark): number => {
  const port = Number(/^(\d{1,5})([.,]0{1,2})?$/.exec(text)?.[1]);
  if (!(port >= 1 && port <= 65_535))
    throw wrongUsage(`"${text}" is not a port. If the column is not about SSH, add ${columnOption('ignore', column)}.`);
  if (port === PROXMOX_WEB_PORT) {
    remark("8006 is the port of Proxmox's web interface. SSH uses 22.");
    return 22;
  }
  if (column.isChosen || /ssh/i.test(column.heading) || isUsualForSsh(port)) return port;
  throw wrongUsage(
    `${port} is unusual for SSH. Is "${column.heading}" its port? Add ${columnOption('port', column)} or ${columnOption('ignore', column)}.`,
  );
};

/** Proxmox's web interface writes a user with a realm. Only those of `pam` are users of Linux. */
export const sshUserIn = (text: string, remark: Remark): string => {
  if (/@(pve|pbs|ldap|ad|openid|oidc)$|!/i.test(text))
    throw wrongUsage(
      `"${text}" is a login for Proxmox's web interface or API, not for SSH. Write a user such as root.`,
    );
  const user = text.replace(/@pam$/i, '');
  if (!userName(user).ok) throw wrongUsage(`"${text}" is not a user name.`);
  if (user !== text) remark(`"${text}" is the login for Proxmox's web interface. SSH uses "${user}".`);
  return user;
};
