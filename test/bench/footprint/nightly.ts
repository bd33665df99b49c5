/** Proofs run every night, as by default, but half a day from now. */
export const NIGHTLY = { UMPIRE_ARBITER_TESTS_CRON: `17 ${(new Date().getHours() + 12) % 24} * * *` };
