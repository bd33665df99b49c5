/**
 * Times that change with every call: `Date:` of corosync-quorumtool, and the last poll and echo of corosync-qdevice-tool. "Connected since" only
 * changes with the connection, so it is not included.
 */
const MOMENTS = new RegExp(
  [
    '^(Date: {13})[A-Z][a-z]{2} [A-Z][a-z]{2} [ 1-3][0-9] [0-9]{2}:[0-9]{2}:[0-9]{2} [0-9]{4}$',
    '^(Last poll call:\\t\\t|Echo reply received:\\t)[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}',
  ].join('|'),
  'gm',
);

/**
 * Removes these times, so that outputs with the same meaning become equal. It only removes text that the tool's parser accepts as a time;
 * anything else still counts as a difference.
 */
export const withoutTimestamps = (output: string): string =>
  output.replace(MOMENTS, (_line, date: string | undefined, label: string | undefined) => date ?? label ?? '');
