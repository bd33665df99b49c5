import { answer, type Sections } from './sections.ts';

const OBSTACLES = ['package_manager_running', 'device_not_installed', 'name_not_resolved', 'handshake_stalls'] as const;

/** What outside corosync keeps a node from its vote. */
export type Obstacle = (typeof OBSTACLES)[number];

/** From `obstacles.sh`, which is only asked while the device is stopped or not connected. */
export const obstacleIn = (sections: Sections): Obstacle | undefined =>
  OBSTACLES.find((obstacle) => obstacle === answer(sections, 'obstacle'));
