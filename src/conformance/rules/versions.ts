/** The numeric parts of an upstream version, major version first. */
export type Version = readonly number[];

/** The first release of qnetd and qdevice with the TLS support that this service needs. */
export const MIN_VERSION: Version = [3, 0, 1];

/** Since this version, NSS keeps refusing a certificate that was distrusted once, unless NSS_DISABLE_PKIX_VERIFY is set. */
export const FIRST_NSS_THAT_REMEMBERS: Version = [3, 102];

const UPSTREAM = /^(?:\d{1,5}:)?(\d{1,6}(?:\.\d{1,6}){0,5})(?:[-+~][A-Za-z0-9.+~:-]*)?$/;

/** The upstream part of a Debian version (deb-version(7)): `1:3.0.3-1+deb12u1` is 3.0.3. Null for anything else. */
export const versionOf = (text: string): Version | null => UPSTREAM.exec(text)?.[1]?.split('.').map(Number) ?? null;

export const isAtLeast = (version: Version, least: Version): boolean => {
  const length = Math.max(version.length, least.length);
  for (let at = 0; at < length; at += 1) {
    const have = version[at] ?? 0;
    const want = least[at] ?? 0;
    if (have !== want) return have > want;
  }
  return true;
};
