import { Module } from '@nestjs/common';
import { NamesInterceptor } from './names.interceptor.ts';
import { NamesStore } from './names.store.ts';

@Module({ providers: [NamesStore, NamesInterceptor], exports: [NamesStore, NamesInterceptor] })
export class NamesModule {}
