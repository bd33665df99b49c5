/** Each has found a fault, and was seen to be clean since. README.md has the seeds that still fail. */
export const CI_SEEDS: readonly number[] = [
  1, 2, 3, 4, 5, 6, 13, 17, 18, 20, 21, 26, 27, 28, 29, 31, 32, 33, 36, 38, 39, 42, 44, 50, 54, 58, 59, 60, 62, 63, 66,
  67, 68, 78, 81, 83, 89, 91, 95, 96, 98, 108, 110, 114, 115, 116, 117, 119, 127, 128, 130, 138, 139, 140, 141, 142,
  147, 149, 153, 154, 166, 173, 180, 181, 186, 192, 195, 196, 199, 212, 222, 230, 242, 246, 251, 263, 270, 280, 287,
  305, 326, 335, 337, 359, 389, 414, 415, 448, 468, 469, 487, 518, 541, 545, 562, 712, 740, 744, 769, 779, 786, 793,
  813, 858, 859, 862, 869, 886, 893, 910, 920, 984, 989, 1028, 1031, 1121, 1123, 1175, 1193, 1207, 1214, 1220,
];

/** Twenty more, which no fix has used. */
export const RELEASE_SEEDS: readonly number[] = [
  ...CI_SEEDS,
  ...Array.from({ length: 20 }, (_, index) => 2_000 + index),
];

export const SINGLY_SEEDS: readonly number[] = [1];
