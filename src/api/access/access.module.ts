import { Module } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import { AccessModule } from '../../access/access.module.ts';
import { ConfigModule } from '../../config/config.module.ts';
import { AuthenticatedUsersModule } from '../web-auth/authenticated-users.module.ts';
import { Passwords } from '../web-auth/passwords.ts';
import { Rejections } from '../web-auth/rejections.ts';
import { WebAuthMetrics } from '../web-auth/web-auth.metrics.ts';
import { AccessGuard } from './access.guard.ts';
import { SessionController } from './session.controller.ts';
import { SignInController } from './sign-in.controller.ts';

@Module({
  imports: [AccessModule, AuthenticatedUsersModule, ConfigModule],
  controllers: [SessionController, SignInController],
  providers: [{ provide: APP_GUARD, useClass: AccessGuard }, Passwords, Rejections, WebAuthMetrics],
})
export class AccessApiModule {}
