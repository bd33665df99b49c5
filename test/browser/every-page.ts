const LISTS = ['clusters', 'arbiters', 'customers', 'incidents', 'jobs', 'certificates', 'reports', 'audit'];
const SETTINGS = ['alerts', 'notifications', 'maintenance', 'renewal', 'ssh', 'access', 'service'];

/** The address of each page, by the name of its screenshot. */
export const everyPage = (
  cluster: Readonly<Record<'id' | 'arbiterId' | 'customerId', string>>,
): Record<string, string> => ({
  now: '/',
  'cluster-at-risk': `/clusters/${cluster.id}`,
  arbiter: `/arbiters/${cluster.arbiterId}`,
  customer: `/customers/${cluster.customerId}`,
  ...Object.fromEntries(LISTS.map((name) => [name, `/${name}`])),
  ...Object.fromEntries(SETTINGS.map((name) => [`settings-${name}`, `/settings/${name}`])),
});
