import { dashboardAt } from '../setting.ts';

export interface Surroundings {
  readonly lab: string;
  readonly url: string;
  readonly token: string;
  readonly logFile: string;
  /** A two-node cluster's name, and its id. */
  readonly cluster: { readonly name: string; readonly id: string };
  /** The cluster that calls in. */
  readonly site: string;
}

/** Suggested next steps, each a line to copy into another terminal. */
export const tryNext = ({ lab, url, token, logFile, cluster: { name, id }, site }: Surroundings): string => {
  const inLab = `UMPIRE_LAB=${lab} npm run lab --`;
  return [
    `The dashboard, signed in:  ${dashboardAt(url, token)}`,
    `The API, to browse:        ${url}/docs`,
    `The admin token:           ${token}`,
    `Umpire's log:              ${logFile}`,
    '',
    'Try these in another terminal, in this directory. The table is printed again when a vote changes:',
    `  a node's power cut:      ${inLab} poweroff ${name}-1`,
    `  and back:                ${inLab} poweron ${name}-1`,
    `  cut off the arbiter:     ${inLab} cut arbiter`,
    `  and back:                ${inLab} heal arbiter`,
    `  cut a site's tunnels:    ${inLab} cut-management ${site}`,
    `  and back:                ${inLab} heal ${site}`,
    `  the view from the node:  ${inLab} exec ${name}-2 -- corosync-quorumtool -s`,
    `  all hosts:               ${inLab} list`,
    `  the umpire command:      UMPIRE_URL=${url} UMPIRE_TOKEN=${token} dist/umpire.cjs status`,
    `  the guests:              UMPIRE_URL=${url} UMPIRE_TOKEN=${token} dist/umpire.cjs guests ${name}`,
    `  the vote of ${`${name}:`.padEnd(13)}curl -s -H 'Authorization: Bearer ${token}' ${url}/v1/clusters/${id}/vote`,
    '',
    'Ctrl-C ends the demo and removes its hosts.',
  ].join('\n');
};
