import { Module } from '@nestjs/common';
import { AdviceInterceptor } from './advice.interceptor.ts';
import { CommandNamesStore } from './command-names.store.ts';

@Module({ providers: [CommandNamesStore, AdviceInterceptor], exports: [AdviceInterceptor] })
export class AdviceModule {}
