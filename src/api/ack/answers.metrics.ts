import { Injectable } from '@nestjs/common';
import { Counter, Registry } from '@prometheus-io/client';
import { type Answer, ANSWER_STATUS } from '../../on-call/responding/answers/answer.ts';

@Injectable()
export class AnswersMetrics {
  readonly #answers: Counter<'outcome'>;

  constructor(registry: Registry) {
    this.#answers = new Counter({
      name: 'tocsin_answers_total',
      help: 'Number of key presses from phone calls that this replica received, by outcome.',
      labelNames: ['outcome'],
      registers: [registry],
    });
    for (const outcome of Object.keys(ANSWER_STATUS)) this.#answers.inc({ outcome }, 0);
  }

  answered({ outcome }: Answer): void {
    this.#answers.inc({ outcome });
  }
}
