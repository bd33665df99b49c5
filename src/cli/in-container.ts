/** Whether the command runs in Umpire's own image, which has no systemd, sudo or settings file, and none of the user's SSH keys. */
export const isInContainer = (): boolean => Boolean(process.env['UMPIRE_IN_CONTAINER']);
