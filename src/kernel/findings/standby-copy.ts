import { quoteScript, explainedIn } from './declaration.ts';

const onStandby = (host: string, said: string): string => `${host} cannot take over: ${said}.`;

export const STANDBY_COPY = explainedIn('how-to/second-server.md', {
  no_local_arbiter: {
    refusal: () =>
      'Only a server that runs the installed Umpire and is an arbiter itself can have a standby with a copy of Umpire.',
    remedy:
      'For an arbiter on another host, use `umpire add arbiter --standby-for`. To make this server an arbiter, run `sudo umpire install --arbiter NAME`.',
  },
  standby_not_installed: {
    script: onStandby,
    remedy: 'Install the package of Umpire on the standby, and run `umpire add standby` again.',
  },
  standby_too_old: {
    script: onStandby,
    remedy: 'Upgrade Umpire on the standby to the version of the first server. It stays stopped there.',
  },
  standby_has_data: {
    script: (host: string, said: string) => `${host} cannot become the standby: ${said}.`,
    remedy:
      'Use another server. If that data is no longer needed, delete it there with `sudo apt purge umpire`, and install the package again.',
  },
  standby_took_over: {
    script: (host: string) => `${host} has taken over as the arbiter, so it is no longer a standby.`,
    remedy:
      'Use the Umpire on that host, and make this server its standby. If that take-over is long past, delete `/var/lib/umpire-standby/took-over` there.',
  },
  standby_copy_failed: {
    script: quoteScript,
    message: (_subject: string, { detail }: { detail: string }) => `The copy could not be made: ${detail}`,
    remedy: 'Fix the cause. Umpire tries again by itself, and `umpire add standby` does so at once.',
  },
  standby_cannot_check: {
    message: (subject: string, { reason }: { reason: 'to-standby' | 'from-standby' }) =>
      reason === 'to-standby'
        ? `This server cannot ask ${subject} at boot whether it has taken over. Only DNS would then keep both from voting.`
        : `${subject} does not reach the sshd of this server, so a take-over would not notice that it is just booting.`,
    remedy:
      'Let the two servers reach each other directly by SSH, in both directions. Then run `umpire add standby` again.',
  },
  vote_name_ttl_long: {
    message: (subject: string, { seconds }: { seconds: number }) =>
      `DNS lets ${subject} be cached for ${Math.ceil(seconds / 60)} minutes. After a take-over, nodes may need as long to find the standby.`,
    remedy: 'Set the TTL of that name to 60 seconds, and that of each name that it is a CNAME for.',
  },
  nodes_dial_address: {
    message: (subject: string) =>
      `Nodes dial the address ${subject}. After a take-over, they find the standby only if you can move that address to it.`,
    remedy:
      'Give them a DNS name: with `umpire vote-address` for the votes, and with `sudo umpire install --tunnel-address` for the tunnels.',
  },
});
