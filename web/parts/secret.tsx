import { t } from '../words/translate.ts';
import { Copyable } from './command.tsx';

export const ShownOnce = ({ secret }: { secret: string }) => (
  <>
    <p>{t('Copy it now. Umpire cannot show it again.')}</p>
    <Copyable text={secret} />
  </>
);
