import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { BasicUsers } from '../../access/basic-users.ts';
import { Clock } from '../../base/clock.ts';
import { decoyOf } from './bcrypt-hash.ts';
import { BcryptVerifier } from './bcrypt-verifier.ts';
import { type CheckResult, type Credentials, PasswordCheck } from './password-check.ts';

type Login = Pick<Credentials, 'user' | 'password'>;

/** Checks the passwords of `--web.config.file`. Basic authentication and the sign-in form share its cache and throttle. */
@Injectable()
export class Passwords {
  readonly #check: PasswordCheck;
  #decoy: { readonly of: object; readonly hash: string } | undefined;

  constructor(
    private readonly users: BasicUsers,
    clock: Clock,
  ) {
    const verifier = new BcryptVerifier();
    this.#check = new PasswordCheck({ verifier, clock, secret: randomBytes(32) });
  }

  /** Phone keyboards append a space to a completed word. A configured name may have one too. */
  userNameOf(typed: string): string {
    return this.users.hashes().has(typed) ? typed : typed.trim();
  }

  /** Undefined unless the result is known without running bcrypt. */
  cached(login: Login): CheckResult | undefined {
    return this.#check.cached(this.#credentials(login));
  }

  /** Call it if `cached` has no result. Rejects if the bcrypt thread fails. */
  check(login: Login, address: string | undefined): Promise<CheckResult> {
    return this.#check.check(this.#credentials(login), address ?? '');
  }

  #credentials({ user, password }: Login): Credentials {
    const hashes = this.users.hashes();
    const hash = hashes.get(user)?.reveal();
    if (hash !== undefined) return { user, password, hash, exists: true };
    if (this.#decoy?.of !== hashes)
      this.#decoy = { of: hashes, hash: decoyOf(hashes.values().map((each) => each.reveal())) };
    return { user, password, hash: this.#decoy.hash, exists: false };
  }
}
