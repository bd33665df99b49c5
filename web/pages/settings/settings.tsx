import type { ComponentType } from 'preact';
import { Heading } from '../../parts/heading.tsx';
import { isMsp, may } from '../../service/session.ts';
import { t } from '../../words/translate.ts';
import { BlockedUsers, Tokens } from './access.tsx';
import { MailRecipients, Webhooks } from './notifications.tsx';
import { AlertRules, RenewalPolicies } from './rules.tsx';
import { MaintenanceWindows, RotationSchedules } from './schedules.tsx';
import { Backups, FreezeSwitch, Restores, SealingKeys } from './service.tsx';
import { JumpHosts } from './jump-hosts.tsx';
import { Credentials, HostKeys } from './ssh.tsx';
import { TunnelServerKeys } from './tunnel-keys.tsx';

interface Tab {
  readonly name: string;
  readonly sections: readonly ComponentType<{ customerId?: string }>[];
  readonly isOffered?: () => boolean;
}

const TABS: Readonly<Record<string, Tab>> = {
  alerts: { name: t('Alert rules'), sections: [AlertRules] },
  notifications: { name: t('Notifications'), sections: [Webhooks, MailRecipients], isOffered: () => may('admin') },
  maintenance: { name: t('Maintenance'), sections: [MaintenanceWindows] },
  renewal: { name: t('Renewal'), sections: [RenewalPolicies, RotationSchedules] },
  ssh: { name: 'SSH', sections: [Credentials, JumpHosts, HostKeys] },
  access: { name: t('Access'), sections: [Tokens, BlockedUsers], isOffered: () => may('admin') },
  service: {
    name: t('Server'),
    sections: [Backups, FreezeSwitch, SealingKeys, TunnelServerKeys, Restores],
    isOffered: () => may('admin') && isMsp(),
  },
};

export const SettingsPage = ({ id }: { id: string }) => {
  const tabs = Object.entries(TABS).filter(([, { isOffered }]) => isOffered?.() ?? true);
  const [current, tab] = tabs.find(([key]) => key === id) ?? tabs[0] ?? [];
  return (
    <>
      <Heading title={t('Settings')} />
      <nav class="chips" aria-label={t('Settings')}>
        {tabs.map(([key, { name }]) => (
          <a href={`/settings/${key}`} aria-current={key === current ? 'page' : undefined}>
            {name}
          </a>
        ))}
      </nav>
      {tab?.sections.map((Content) => (
        <Content />
      ))}
    </>
  );
};
