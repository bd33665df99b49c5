/* The examples of the API document tell one story: a bakery with a two-node Proxmox VE cluster. */

export const customerId = '019ab2bf-91c4-7a02-b6d8-5e1f7c40a3d9';
export const clusterId = '019ab2c0-1d77-7c58-9f03-84b2e6a1c570';
export const arbiterId = '019ab2be-40f9-7e16-a7c5-d93b08f2641e';
export const credentialId = '019ab2be-0b35-7940-8e6a-27c1f5d8b903';
export const fingerprint = 'SHA256:uNiVztksCsDhcc0u9e8BujQXVUpKZIDTMczCvj3tD2s';
export const address = '192.0.2.11';
export const cron = '0 3 * * 0';
export const timeZone = 'Europe/Berlin';
export const from = '2026-11-01T00:00:00.000Z';
export const to = '2026-12-01T00:00:00.000Z';
export const url = 'https://psa.msp.example/hooks/umpire';
