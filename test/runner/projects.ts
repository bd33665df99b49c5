/** The spec files of each of Vitest's projects. */
export const PROJECT_FILES = {
  unit: [
    'test/unit/**/*.spec.ts',
    'test/*.spec.ts',
    'test/{runner,demo,machine,faults,chaos,fuzz,mutations,quiet,simulation}/**/*.spec.ts',
  ],
  features: ['test/{features,released}/**/*.spec.ts'],
  package: ['test/package/**/*.spec.ts'],
  lab: ['test/lab/**/*.spec.ts'],
  e2e: ['test/e2e/**/*.spec.ts'],
};

export type Project = keyof typeof PROJECT_FILES;
