import type { IncomingMessage } from 'node:http';

export const HEALTH_PATHS = ['/healthz', '/readyz', '/metrics'];

const REPORT = /^\/v1\/clusters\/[^/?]+\/readings\/?(?:\?|$)/;

/** Whether the request is a report from a node's agent. */
export const isReport = ({ method, url = '' }: Pick<IncomingMessage, 'method' | 'url'>): boolean =>
  method === 'POST' && REPORT.test(url);
