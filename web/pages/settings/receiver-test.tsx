import { useLive } from '../../service/live.ts';
import type { Delivery, Umpire } from '../../service/umpire.ts';
import { t } from '../../words/translate.ts';

export type Receivers = Pick<Umpire['webhooks' | 'mailRecipients'], 'test' | 'delivery' | 'deliveries' | 'redeliver'>;

const verdictOf = (delivery: Delivery | undefined): { readonly look: string; readonly text: string } => {
  if (delivery?.state === 'delivered') return { look: 'ok', text: t('The receiver has accepted a test message.') };
  // An attempt at a busy receiver does not count.
  if (delivery && delivery.log.length > 0 && delivery.attempts > 0)
    return { look: 'lost', text: t('The test message failed.') };
  return { look: 'unknown', text: t('A test message is on its way…') };
};

const TestResult = ({ read }: { read: () => Promise<Delivery> }) => {
  const { value: delivery } = useLive(read, [], { isUnlogged: true });
  const { look, text } = verdictOf(delivery);
  return (
    <p class={`sheet call bar ${look}`} role="status">
      <strong>{t('Saved.')}</strong> {text} <small lang="en">{delivery?.log.at(-1)?.finding?.message}</small>
    </p>
  );
};

/** Sends a test to a new receiver. @returns what shows its result as soon as there is one */
export const sendTest = async (receivers: Receivers, id: string) => {
  // The receiver is saved, so the form must not stay open if the test is refused.
  const test = await receivers.test(id).catch(() => null);
  return test ? (
    <TestResult read={() => receivers.delivery(id, test.id)} />
  ) : (
    <p>{t('Saved. Send a test to see that it works.')}</p>
  );
};
