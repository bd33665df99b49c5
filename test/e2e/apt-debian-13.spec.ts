import { describeApt } from './apt/installed-by-apt.ts';

describeApt('Debian 13');
