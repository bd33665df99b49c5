import type { Language } from '../../kernel/language.ts';
import type { Notice } from '../../kernel/notice.ts';
import type { Instant } from '../../kernel/time.ts';

/** The message with which a receiver is tested. */
export const TEST_WORDS: Readonly<Record<Language, Pick<Notice, 'subject' | 'text'>>> = {
  en: { subject: 'Umpire: test message', text: 'This is a test of Umpire’s notifications. No action is needed.' },
  de: {
    subject: 'Umpire: Testnachricht',
    text: 'Dies ist ein Test der Benachrichtigungen von Umpire. Sie müssen nichts tun.',
  },
  fr: {
    subject: 'Umpire : message de test',
    text: 'Ceci est un test des notifications d’Umpire. Aucune action n’est requise.',
  },
};

export const testNotice = (customerId: string | null, occurredAt: Instant): Notice => {
  const { subject, text } = TEST_WORDS.en;
  return { event: 'test', customerId, occurredAt, data: { message: text }, subject, text };
};
