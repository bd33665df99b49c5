/* Each was seen to be clean with the full plan. Others fail: README.md has the known faults. */

/** Each has found a fault. */
export const CI_SEEDS: readonly number[] = [1, 2, 3, 4, 5, 13, 17, 21, 67, 68, 78];

export const RELEASE_SEEDS: readonly number[] = [...CI_SEEDS, 20, 26, 27, 28, 29, 31, 32, 33, 36];

export const SINGLY_SEEDS: readonly number[] = [1];
