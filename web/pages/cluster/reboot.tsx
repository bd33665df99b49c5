import { Action } from '../../parts/action.tsx';
import { sentencesOf } from '../../parts/diagnosis.tsx';
import { ask } from '../../parts/form.tsx';
import { withCustomer } from '../../parts/links.tsx';
import { announceReboot } from '../../parts/maintenance.tsx';
import type { Cluster, Vote } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

/** One click, unless the reboot could stop the cluster: the window would hide that. */
export const AnnounceReboot = ({ cluster, vote: { state, diagnosis } }: { cluster: Cluster; vote: Vote }) => {
  const announce = (): Promise<unknown> => announceReboot({ clusterId: cluster.id });
  const warn = (): void =>
    ask(withCustomer(cluster, cluster.name), {
      intro: `${t('Its vote is not ok, so a reboot can stop the cluster.')} ${diagnosis ? sentencesOf(diagnosis).what : ''}`,
      button: t('Announce it anyway'),
      submit: announce,
    });
  return (
    <Action needs="operate" {...(state === 'ok' ? { run: announce } : { opens: warn })}>
      {t('Announce a reboot')}
    </Action>
  );
};
