import { describeUpgradeFrom } from './apt/upgraded-by-apt.ts';

describeUpgradeFrom('after-1.1.0');
