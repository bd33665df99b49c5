import { userInfo } from 'node:os';

/** The account of the person who runs the command, also through sudo. null in a container whose user has no name. */
export const ownName = (): string | null => {
  const sudoUser = process.getuid?.() === 0 ? process.env['SUDO_USER'] : undefined;
  try {
    return sudoUser || userInfo().username;
  } catch {
    return null;
  }
};
