import { userInfo } from 'node:os';
import { isInContainer } from '../in-container.ts';

/** The account of the person who runs the command, also through sudo. null in a container whose user has no name. */
export const ownName = (): string | null => {
  // The image's account is nobody's own. docker/umpire.sh passes on the name from outside.
  if (isInContainer()) return process.env['USER'] || null;
  const sudoUser = process.getuid?.() === 0 ? process.env['SUDO_USER'] : undefined;
  try {
    return sudoUser || userInfo().username;
  } catch {
    return null;
  }
};
