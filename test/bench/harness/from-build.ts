import 'reflect-metadata';
import { importFromBuild } from '../../runner/built-files.ts';

/* Loaded before each benchmark, because Node cannot run every source file of the service. */
importFromBuild();
