/** API and worker processes share a database, so they cannot use the embedded one. */
export const roleProblems = (given: Readonly<Record<string, string | undefined>>): string[] => {
  const role = given['UMPIRE_ROLE'];
  if ((role !== 'api' && role !== 'worker') || given['DATABASE_URL']) return [];
  return [`DATABASE_URL must be set when UMPIRE_ROLE is "${role}": processes that work together share a database`];
};
