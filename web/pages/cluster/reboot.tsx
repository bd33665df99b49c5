import { Action } from '../../parts/action.tsx';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { ask } from '../../parts/form.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { announceReboot } from '../../parts/maintenance.tsx';
import { useOpenIncidents } from '../../service/fleet.tsx';
import type { Cluster, Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';
import { isOpen } from '../incidents/incident-state.ts';

/** One click, unless the reboot could stop the cluster: the window would hide that. */
export const AnnounceReboot = ({ cluster, vote }: { cluster: Cluster; vote: Vote }) => {
  // qnetd checks a certificate only when its node connects, so the vote is ok until the reboot.
  const refused = useOpenIncidents().value?.find(
    (one) => one.clusterId === cluster.id && isOpen(one) && one.diagnosis.cause === 'certificate_refused',
  );
  const diagnosis = refused?.diagnosis ?? vote.diagnosis;
  const announce = (): Promise<unknown> => announceReboot({ clusterId: cluster.id });
  const warn = (): void =>
    ask(withCustomer(cluster, cluster.name), {
      intro: `${t('A reboot can stop the cluster.')} ${diagnosis ? sentencesOf(diagnosis).what : ''}`,
      button: t('Announce it anyway'),
      submit: announce,
    });
  return (
    <Action needs="operate" {...(vote.state === 'ok' && !refused ? { run: announce } : { opens: warn })}>
      {t('Announce a reboot')}
    </Action>
  );
};
