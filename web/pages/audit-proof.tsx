import { useState } from 'preact/hooks';
import { Action } from '../parts/action.tsx';
import { Copyable } from '../parts/command.tsx';
import { show } from '../parts/dialog.tsx';
import { save } from '../parts/save.ts';
import { State } from '../parts/state.tsx';
import { useLive, useOnce } from '../service/live.ts';
import { isMsp } from '../service/session.ts';
import { umpire } from '../service/umpire.ts';
import { dayAndTime } from '../words/format.ts';
import { t } from '../words/translate.ts';

/** More than the last line of an export has. */
const TAIL_BYTES = 4_096;

/** Saves an export, and offers what verifies it. A newer checkpoint than its own would say that its end is missing. */
export const saveSignedExport = async (answer: Response): Promise<void> => {
  const [file, key] = await Promise.all([answer.blob(), umpire.audit.key()]);
  const lastLine = (await file.slice(-TAIL_BYTES).text()).trimEnd().split('\n').at(-1);
  const { checkpoint: text } = JSON.parse(lastLine ?? '') as { checkpoint: string };
  const [origin, size, rootHash] = text.split('\n');
  // Its own names, because a browser renames a second file of the same name.
  const [log, checkpoint] = [`audit-${size}.ndjson`, `checkpoint-${size}.json`];
  await save(log, new Response(file));
  show(
    t('Verify the export'),
    <>
      <p>{t('With these two files, anybody can verify the export without Umpire.')}</p>
      <div class="acts">
        <Action run={() => save(checkpoint, { origin, size: Number(size), rootHash, text, key })}>
          {t('Key and checkpoint')}
        </Action>
        <a class="button" href="/manual/verify-audit.py" download="verify-audit.py">
          {t('Verifier')}
        </a>
      </div>
      <Copyable text={`python3 verify-audit.py ${log} ${checkpoint} ${checkpoint}`} />
      <Copyable text={`umpire audit verify ${log} --key ${checkpoint} --checkpoint ${checkpoint}`} />
    </>,
  );
};

export const LastCheck = () => {
  const [checks, setChecks] = useState(0);
  const { value: check } = useLive(() => umpire.audit.lastCheck(), [checks], { isUnlogged: true });
  const { value: key } = useOnce(() => umpire.audit.key(), []);
  if (!check) return null;
  const { state, checkedAt, damage } = check;
  const time = checkedAt && dayAndTime(checkedAt);
  return (
    <div class="sheet section stack">
      <div class="acts" role="status">
        {state === 'intact' && (
          <State is="ok">{t('The log was intact at its last full check: {time}', { time })}</State>
        )}
        {state === 'damaged' && <State is="lost">{t('The log is damaged. Do not rely on these rows.')}</State>}
        {state === 'unchecked' && <State is="unknown">{t('The log has not been checked in full yet.')}</State>}
        {isMsp() && (
          <Action needs="operate" run={() => umpire.audit.check().then(() => setChecks(checks + 1))}>
            {t('Verify now')}
          </Action>
        )}
      </div>
      {damage && <p lang="en">{damage}</p>}
      {key && (
        <details>
          <summary>{t('The key for auditors')}</summary>
          <Copyable text={key.vkey} />
        </details>
      )}
    </div>
  );
};
