import type { Cluster, Vote } from '../service/umpire.ts';
import { t } from './translate.ts';

export const survives = (n: number): string =>
  n === 0 ? t('survives no loss') : t('survives {n} loss|survives {n} losses', { n });

export const countOf = ({ total, expected, quorum }: Vote['votes']): string =>
  total === null
    ? t('The votes are not known')
    : t('{total} of {expected} votes, {quorum} needed', { total, expected, quorum });

export const hostName = ({ nodes }: Pick<Cluster, 'nodes'>, address: string): string =>
  nodes.find((node) => node.address === address)?.name ?? address;
