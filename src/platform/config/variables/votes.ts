import { z } from 'zod';
import { isCronOrOff, ports, seconds, whole } from '../values.ts';

export const VOTES = {
  UMPIRE_ARBITER_EVERY_SECONDS: z
    .string()
    .default('5')
    .pipe(seconds(1, 300))
    .describe('How often each qnetd is read, 1 to 300.'),
  UMPIRE_NODES_EVERY_SECONDS: z
    .string()
    .default('60')
    .pipe(seconds(5, 3600))
    .describe('How often each node is read, 5 to 3600.'),
  UMPIRE_QNETD_PORTS: z
    .string()
    .default('5410-5909')
    .pipe(ports)
    .describe('The ports on an arbiter, one for each customer.'),
  UMPIRE_RESUME_JOBS: z
    .enum(['yes', 'no'])
    .default('yes')
    .describe('Whether a frozen job continues when its hosts are back.'),
  UMPIRE_ARBITER_TESTS_CRON: z
    .string()
    .default('17 3 * * *')
    .refine(isCronOrOff, 'must be a cron expression with five fields, or "off"')
    .describe('When each qnetd and standby is tested, in local time; or `off`.'),
  UMPIRE_ROTATIONS_PER_ARBITER: z
    .string()
    .default('4')
    .pipe(whole(1, 100))
    .describe('No renewal begins while so many rotations run there.'),
  UMPIRE_ROTATIONS_PER_CUSTOMER: z.string().default('2').pipe(whole(1, 100)).describe('The same for one customer.'),
  UMPIRE_PKCS11_MODULE: z
    .string()
    .optional()
    .describe('The library of a hardware token, which then creates the keys of new CAs.'),
  UMPIRE_PKCS11_TOKEN: z.string().optional().describe('The label of that token.'),
  UMPIRE_PKCS11_PIN_FILE: z.string().optional().describe('A file with its PIN, mode 0600. It is read at each use.'),
};
