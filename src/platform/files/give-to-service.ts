import { lchown, stat } from 'node:fs/promises';

/** The service could not use a file that root has created. @param model a file that belongs to the user of the service */
export const giveToService = async (path: string, model: string): Promise<void> => {
  if (process.getuid?.() !== 0) return;
  const { uid, gid } = await stat(model);
  await lchown(path, uid, gid);
};
