/*
 * A text refers to the manual by a path on the service, such as `/manual/how-to/nodes#a-node-is-dead`, because the service does not
 * always know its own address. Whatever shows the text makes a link of it: the dashboard, the command, or a message.
 */

export const MANUAL_PATH = '/manual/';

/** @param page relative to `docs/`, with or without an anchor: `how-to/nodes.md#a-node-is-dead` */
export const manualPathOf = (page: string): string => `${MANUAL_PATH}${page.replace(/\.md(?=#|$)/, '')}`;

/** Finds such paths in a text, but not in an address that is already absolute. */
export const MANUAL_PATHS = /(?<=[ (])\/manual\/[\w/#-]*/g;

/** @param origin of the service, as the reader reaches it */
export const withManualAt = (origin: string, text: string): string =>
  text.replace(MANUAL_PATHS, (path) => `${origin}${path}`);
