import { describe } from 'vitest';
import { guaranteesOf } from './conformance.ts';
import { inMemory } from './stores.ts';

describe('the queue in memory', () => guaranteesOf(inMemory));
