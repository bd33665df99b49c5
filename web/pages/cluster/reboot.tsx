import { Action } from '../../parts/action.tsx';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { ask } from '../../parts/form.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { announceReboot } from '../../parts/maintenance.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import type { Cluster, MaintenanceWindow, Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { isOpen } from '../incidents/incident-state.ts';

type RebootProps = { readonly cluster: Cluster; readonly vote: Vote; readonly open: readonly MaintenanceWindow[] };

/** One click, unless the reboot could stop the cluster: the window would hide that. */
export const AnnounceReboot = ({ cluster, vote, open }: RebootProps) => {
  // qnetd checks a certificate only when its node connects, so the vote is ok until the reboot.
  const refused = useOpenIncidents().value?.find(
    (one) => one.clusterId === cluster.id && isOpen(one) && one.diagnosis.cause === 'certificate_refused',
  );
  // The window of an arbiter excuses no node.
  if (open.some(({ arbiterId }) => !arbiterId)) return null;
  const diagnosis = refused?.diagnosis ?? vote.diagnosis;
  const reason = diagnosis ? sentencesOf(diagnosis).what : open.length > 0 && t('Its arbiter is in maintenance.');
  const isSafe = vote.state === 'ok' && !refused && open.length === 0;
  const announce = (): Promise<unknown> => announceReboot({ clusterId: cluster.id });
  const warn = (): void =>
    ask(withCustomer(cluster, cluster.name), {
      intro: `${t('A reboot can stop the cluster.')} ${reason || ''}`,
      button: t('Announce it anyway'),
      submit: announce,
    });
  return (
    <Action needs="operate" {...(isSafe ? { run: announce } : { opens: warn })}>
      {t('Announce a reboot')} <small>{t('Silences new faults for 30 minutes')}</small>
    </Action>
  );
};
