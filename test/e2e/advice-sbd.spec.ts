import { CHAPTERS } from './advice/chapters.ts';
import { describeAdvice } from './advice/describe-advice.ts';

describeAdvice('Advice about sbd', CHAPTERS.sbd);
