import type { GuestPrediction } from './generated/types.ts';

/** Such as `VM 100 (mail)`, for the command and the dashboard. */
export const guestTitle = ({ type, id, name }: Pick<GuestPrediction, 'type' | 'id' | 'name'>): string =>
  `${type.toUpperCase()} ${id}${name ? ` (${name})` : ''}`;
