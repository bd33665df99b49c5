/** Also takes what people copy from a terminal or from the browser: `root@pve-1`, `https://192.0.2.11:8006/`. */
export const hostIn = (text: string): string =>
  text
    .replace(/^\w+:\/\//, '')
    .replace(/^[^@]*@/, '')
    .replace(/\/.*/, '')
    .replace(/^([^:]*|\[.*\]):8006$/, '$1')
    .replace(/^\[(.*)\]$/, '$1');
