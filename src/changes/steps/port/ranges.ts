import { z } from 'zod';
import { ipRange } from '../../../kernel/ip-range.ts';

export const MAX_NAMED = 100;
const RANGE =
  'write an IPv4 or IPv6 address, or a range by its first address and prefix length, such as 198.51.100.0/24';
export const ranges = z
  .array(z.string().refine((text) => ipRange(text) !== null, RANGE))
  .max(MAX_NAMED)
  .optional();
