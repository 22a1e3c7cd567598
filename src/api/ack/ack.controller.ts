import { Body, Controller, Get, Headers, HttpCode, Param, Post, Query, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { AckLinks } from '../../on-call/acknowledgements/links.ts';
import type { Caller } from '../access/caller.ts';
import { CurrentCaller } from '../access/current-caller.decorator.ts';
import { ACK_FORM_BODY } from '../http/body-limits.ts';
import { Endpoint, type Resolve } from '../http/endpoint.ts';
import type { QueryValues } from '../http/query-string.ts';
import { AckResponses, LINK_HEADERS } from './ack-responses.ts';
import { AckSubjects } from './ack-subjects.ts';
import { AnswersService, isKeyPress } from './answers.service.ts';
import { CheckConfirmations } from '../../on-call/responding/answers/check-confirmations.ts';
import { readForm } from './form.ts';
import { LinkReader } from './link-reader.ts';
import { LinkResults } from './link-results.ts';
import { LinkSubmissions } from './link-submissions.ts';
import { nameCookie, rememberedName } from './remembered-name.ts';

const LINK_ENDPOINT = {
  role: 'public',
  access: 'link',
  hasOwnLimits: true,
  isEnabled: (resolve: Resolve) => resolve(AckLinks).areOn,
} as const;

/** The page behind the acknowledgement link in a notification. GET changes nothing, because link scanners request it too. */
@Controller('ack')
export class AckController {
  constructor(
    private readonly reader: LinkReader,
    private readonly subjects: AckSubjects,
    private readonly submissions: LinkSubmissions,
    private readonly results: LinkResults,
    private readonly checks: CheckConfirmations,
    private readonly answers: AnswersService,
    private readonly responses: AckResponses,
  ) {}

  @Get(':token')
  @Endpoint({
    ...LINK_ENDPOINT,
    summary: 'Show the acknowledgement page, if links are configured',
    allowHead: true,
  })
  async show(
    @Param('token') token: string,
    @Query() query: QueryValues,
    @CurrentCaller() caller: Caller,
    @Headers('cookie') cookie: string | undefined,
    @Headers('accept-language') acceptLanguage: string | undefined,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Buffer> {
    const exchange = { acceptLanguage, reply };
    await this.results.awaitChange(token, query);
    const check = this.checks.ofLink(token);
    if (check !== undefined) return this.responses.shiftCheck(exchange, check);
    const linked = await this.reader.alertsOf(token);
    if (typeof linked === 'string') return this.responses.error(exchange, linked);
    const by = caller.identity?.name ?? this.reader.personOf(query) ?? rememberedName(cookie);
    const values = { by, comment: '', to: query['to']?.[0] };
    const about = await this.subjects.of(linked, values, query['changed']?.[0]);
    return this.responses.page(exchange, await this.results.noticeOf(query, linked, about), about);
  }

  @Post(':token')
  @HttpCode(303)
  @Endpoint({
    ...LINK_ENDPOINT,
    summary:
      'Acknowledge, escalate or reassign alerts, resolve a manual page, or update or undo an acknowledgement',
    description:
      'With the token of an `.AnswerURL`, receives the key press or the status callback of a phone call instead.',
    consumes: 'form',
    bodyLimits: ACK_FORM_BODY,
  })
  async acknowledge(
    @Param('token') token: string,
    @Query() query: QueryValues,
    @Body() body: string | undefined,
    @CurrentCaller() caller: Caller,
    @Headers('accept-language') acceptLanguage: string | undefined,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<Buffer> {
    const press = { token, query, body: body ?? '' };
    if (isKeyPress(press)) {
      const answer = await this.answers.reply(press, caller);
      void reply
        .code(answer.status)
        .headers({ ...LINK_HEADERS, 'content-type': answer.contentType });
      return Buffer.from(answer.body);
    }
    const exchange = { acceptLanguage, reply };
    const check = this.checks.ofLink(token);
    if (check === 'obsolete') return this.responses.shiftCheck(exchange, check);
    if (check !== undefined) {
      await this.checks.confirm(check, 'link', caller);
      return this.responses.redirect(exchange, `${token}?confirmed=1`);
    }
    const linked = await this.reader.alertsOf(token);
    if (typeof linked === 'string') return this.responses.error(exchange, linked);
    const form = readForm(body ?? '', (claimed) => caller.author(claimed));
    const outcome = await this.submissions.submit(linked, form, caller);
    if ('error' in outcome) {
      // The selection is kept, so that submitting again cannot acknowledge other alerts.
      const values =
        (form.undo ?? form.update ?? form.escalate ?? form.resolve) === undefined ||
        form.to !== undefined
          ? form
          : { by: form.by, comment: '' };
      return this.responses.error(exchange, outcome.error, await this.subjects.of(linked, values));
    }
    void reply.header('set-cookie', nameCookie(form.by));
    return this.responses.redirect(exchange, `${token}?${this.results.queryOf(form, outcome.id)}`);
  }
}
