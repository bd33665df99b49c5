import { Module } from '@nestjs/common';
import { AdviceInterceptor } from './advice.interceptor.ts';
import { CommandNamesStore } from './command-names.store.ts';
import { UseNames } from './use-names.ts';

@Module({ providers: [CommandNamesStore, UseNames, AdviceInterceptor], exports: [UseNames, AdviceInterceptor] })
export class AdviceModule {}
