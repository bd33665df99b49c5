import { useRef, useState } from 'preact/hooks';
import { quoted } from '../words/format.ts';
import { t } from '../words/translate.ts';

const COPIED_MS = 2_000;

/** Text to paste elsewhere. */
export const Copyable = ({ text, class: kind = 'command' }: { text: string; class?: string }) => {
  const code = useRef<HTMLElement>(null);
  const [isCopied, setCopied] = useState(false);
  const copy = (): void => {
    // The Clipboard API exists only over TLS.
    if (code.current) getSelection()?.selectAllChildren(code.current);
    setCopied(document.execCommand('copy'));
    setTimeout(() => setCopied(false), COPIED_MS);
  };
  return (
    <span class={kind}>
      <code ref={code}>{text}</code>
      <button type="button" onClick={copy}>
        {isCopied ? t('Copied') : t('Copy')}
      </button>
    </span>
  );
};

/** The command that shows or does the same as this page. */
export const Terminal = ({ args }: { args: readonly string[] }) => (
  <p class="terminal">
    {t('In a terminal:')} <Copyable class="row" text={['umpire', ...args.map(quoted)].join(' ')} />
  </p>
);

/** How the command line names a cluster. */
export const pathOf = ({ name, customerName }: { name: string; customerName: string | null }): string =>
  customerName ? `${customerName}/${name}` : name;
