import { Copyable } from '../../parts/command.tsx';
import { Facts } from '../../parts/section.tsx';
import { State } from '../../parts/state.tsx';
import { may } from '../../service/session.ts';
import { firstOf, umpire, type Credential } from '../../service/umpire.ts';
import { quoted } from '../../words/format.ts';
import { t } from '../../words/translate.ts';
import type { KeyComparison } from './fingerprints.ts';

let creating: Promise<Credential> | undefined;

/** Root comes before other users, and the first key is created here. */
export const arbiterCredential = async (): Promise<Credential> => {
  const { items } = await firstOf(Infinity, umpire.credentials.list);
  const shared = items.filter((one) => one.customerId === null).toReversed();
  const best = shared.find(({ user }) => user === 'root') ?? shared[0];
  if (best) return best;
  if (!may('admin')) throw new Error(t('Umpire has no SSH key yet. Ask an administrator to add one under Settings.'));
  return (creating ??= umpire.credentials
    .create({ name: 'umpire (root)', user: 'root', generate: true })
    .finally(() => (creating = undefined)));
};

export const PRINT_FINGERPRINTS = 'for key in /etc/ssh/ssh_host_*_key.pub; do ssh-keygen -lf "$key"; done';

type Key = Pick<Credential, 'publicKey'>;

/** Without the key's comment, which is somebody's text. */
export const commandToAdd = ({ publicKey }: Key): string =>
  `mkdir -p -m 700 ~/.ssh && printf '\\n%s\\n' ${quoted(`${publicKey.split(' ', 2).join(' ')} umpire`)} >> ~/.ssh/authorized_keys`;

interface PasteProps {
  readonly credential: Key;
  readonly label: string;
  readonly text: string;
  readonly onInput: (text: string) => void;
}

/** One command lets Umpire in and prints the host's fingerprints, which the user then pastes. */
export const PasteKeys = ({ credential, label, text, onInput }: PasteProps) => (
  <>
    <div>
      <strong class="label">{label}</strong>
      <Copyable text={`${commandToAdd(credential)}\n${PRINT_FINGERPRINTS}`} />
      <small>{t('It lets Umpire log in, and prints the host’s fingerprints.')}</small>
    </div>
    <label>
      <strong>{t('Paste what it printed')}</strong>
      <textarea
        class="mono"
        rows={5}
        spellcheck={false}
        value={text}
        placeholder="256 SHA256:… (ED25519)"
        onInput={(event) => onInput(event.currentTarget.value)}
      />
    </label>
  </>
);

const Marked = ({ text, other }: { text: string; other: string }) => (
  <code>{text.split('').map((letter, at) => (letter === other[at] ? letter : <mark>{letter}</mark>))}</code>
);

export interface ComparedHost {
  readonly name: string;
  /** null if it does not answer. */
  readonly presented: string | null;
  readonly verdict: KeyComparison;
}

const Comparison = ({ presented, verdict }: ComparedHost) => {
  if (presented === null) return <>{t('No SSH server answers there. Check the address and the firewalls.')}</>;
  if (verdict.is !== 'differs')
    return verdict.is === 'matches' ? (
      <code>{presented}</code>
    ) : (
      <>{t('Run the command there too, and paste its output as well.')}</>
    );
  return (
    <Facts
      rows={[
        [t('you pasted'), <Marked text={verdict.pasted} other={presented} />],
        [t('the host shows'), <Marked text={presented} other={verdict.pasted} />],
      ]}
    />
  );
};

/** There is no way to trust a key that differs. */
export const ComparedHosts = ({ hosts }: { hosts: readonly ComparedHost[] }) => (
  <>
    <ul class="findings hosts" aria-live="polite">
      {hosts.map((host) => (
        <li>
          <State is={host.presented === null ? 'unreachable' : host.verdict.is} />
          <div>
            <strong class="label">{host.name}</strong>
            <Comparison {...host} />
          </div>
        </li>
      ))}
    </ul>
    {hosts.some(({ presented, verdict }) => presented !== null && verdict.is === 'differs') && (
      <p class="sheet call lost failure">
        {t(
          'Check the address, and that you ran the command on this host. If both are right, somebody may be intercepting the connection: stop and find out.',
        )}
      </p>
    )}
  </>
);
