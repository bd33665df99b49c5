import { wrongUsage } from '../exit.ts';
import { loginIn, partsIn } from '../hosts/login.ts';
import type { SheetColumn } from './columns.ts';
import type { Remark } from './remarks.ts';

/** A cell in a column of addresses. Its text is empty if it has no value. */
export interface AddressCell {
  readonly column: SheetColumn;
  readonly text: string;
  readonly link?: string;
}

/** What is left of a link in a CSV file, or of one that was pasted as text. */
const CAPTION =
  /^(open|link|login|connect|click|here|web|gui|ui|webui|webgui|ssh|url|öffnen|verbinden|hier|ouvrir|lien|ici)$/i;
/** By SSH, to the web interface of Proxmox VE, or to an IP address and nothing below it. */
const TO_A_NODE = /^ssh:\/\/[^/]+|^https?:\/\/(?:[^/]+:8006(?=[/?#]|$)|(?:[\d.]+|\[[\da-f:]+\])(?=\/?$))/i;

/** For a row that shows no address: a cell that shows "Open" may lead to one. */
export const followingLink = (cell: AddressCell, remark: Remark): AddressCell => {
  const { text, link, column } = cell;
  if (text === '' || (link === undefined && !CAPTION.test(text))) return cell;
  if (link === '')
    throw wrongUsage(
      `"${text}" in "${column.heading}" is a link that a formula makes. Write the node's address instead.`,
    );
  const name = text.toLowerCase();
  const hasItsName = partsIn(link ?? '')
    .address.toLowerCase()
    .startsWith(`${name}.`);
  const target = TO_A_NODE.exec(link ?? '')?.[0] ?? (hasItsName ? link : undefined);
  if (target && loginIn(target)) {
    remark(`the address in "${column.heading}" is where its link leads.`);
    return { column, text: target };
  }
  // Such as "pve1", with a link to its page in a wiki.
  if (
    !CAPTION.test(text) &&
    link
      ?.toLowerCase()
      .split(/[^\p{L}\d-]+/u)
      .includes(name)
  )
    return cell;
  throw wrongUsage(`"${text}" in "${column.heading}" is the text of a link. Write the node's address instead.`);
};
