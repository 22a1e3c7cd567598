import * as z from 'zod/mini';
import type { Infer } from './schema.ts';

/** The address of the web UI as the browser sees it, which decides the `Path` and `Secure` attributes of cookies. */
const baseUrl = z.optional(z.string().check(z.maxLength(2000)));

export const signInRequestSchema = z.object({
  user: z.string().check(z.maxLength(1000)),
  password: z.string().check(z.maxLength(1000)),
  baseUrl,
});
export type SignInRequest = Infer<typeof signInRequestSchema>;

export const signOutRequestSchema = z.object({ baseUrl });
export type SignOutRequest = Infer<typeof signOutRequestSchema>;
