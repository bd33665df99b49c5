export const CI_SEEDS = [3];
export const RELEASE_SEEDS = [3];
