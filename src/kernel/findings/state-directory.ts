export const STATE_DIRECTORY = '/var/lib/corosync';
export const STATE_FAULTS = ['read_only', 'disk_full', 'no_inodes', 'missing', 'not_writable'] as const;

/** Why corosync could not store its ring id. */
export type StateFault = { readonly fault: (typeof STATE_FAULTS)[number]; readonly directory: string };

/** For root on the node. Where only a person can decide, it shows what they need to know. */
export const stateCommand = ({ fault, directory }: StateFault): string => {
  const mount = `$(findmnt -no TARGET -T ${directory} | tail -n 1)`;
  return {
    read_only: `findmnt -T ${directory}; journalctl -k -p err -n 20 --no-pager`,
    disk_full: `du -xhd 3 "${mount}" | sort -h | tail -n 20`,
    no_inodes: `du -xd 3 --inodes "${mount}" | sort -n | tail -n 20`,
    missing: `mkdir -p ${directory}`,
    not_writable: `chattr -R -ia ${directory}`,
  }[fault];
};

export const describeStateFault = (subject: string, params: StateFault): string => {
  const { fault, directory } = params;
  const why = {
    read_only: `The disk that holds ${directory} is read-only. If the kernel has logged disk errors, repair the file system. Otherwise remount it for writing.`,
    disk_full: `The disk that holds ${directory} is full. Make room there.`,
    no_inodes: `The disk that holds ${directory} has no inodes left. Delete files there.`,
    missing: `${directory} is missing. Run "${stateCommand(params)}" there.`,
    not_writable: `${directory} is protected against writing. Run "${stateCommand(params)}" there.`,
  }[fault];
  return `On ${subject}, corosync cannot store its state, so it exits whenever a node leaves or joins. ${why}`;
};
