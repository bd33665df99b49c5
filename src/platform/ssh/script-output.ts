import type { ToolOutput } from '../../kernel/tool-output.ts';

/*
 * The login shell shares both streams with our script, and its start-up files may print before and after it. So the script's wrapper
 * prints a line of its own on either side.
 */
export const BEGINS = '--umpire-script-begins';
export const ENDS = '--umpire-script-ends';

const END = new RegExp(`^\n${ENDS} (\\d{1,3})\n`);

/** One stream without the text around the script's. Without the last line, as when the script was killed, all the rest counts. */
const within = (stream: string): { text: string; status: number } => {
  const begin = stream.indexOf(`${BEGINS}\n`);
  const rest = begin < 0 ? stream : stream.slice(begin + BEGINS.length + 1);
  const end = rest.lastIndexOf(`\n${ENDS} `);
  const [, status] = (end >= 0 && END.exec(rest.slice(end))) || [];
  return status === undefined ? { text: rest, status: 0 } : { text: rest.slice(0, end), status: Number(status) };
};

/** False if sudo, a forced command or the login shell has answered instead of the script. */
export const hasBegun = (stdout: string): boolean => stdout.includes(`${BEGINS}\n`);

/** What the script itself printed. Its own status counts if a wrapper on the host, such as a `ForceCommand`, reports success for it. */
export const scriptOutput = ({ exitCode, stdout, stderr }: ToolOutput): ToolOutput => {
  const { text, status } = within(stdout);
  return { exitCode: exitCode || status, stdout: text, stderr: within(stderr).text };
};
