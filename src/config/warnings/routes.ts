import { escalationChain } from '../../notify/escalation-rule.ts';
import { followUpsOf } from '../../receivers/check-follow-ups.ts';
import { contactsOf } from '../../on-call/schedules/check.ts';
import { type Route, RouteTree } from '../../routing/tree/route.ts';
import type { Config } from '../config.ts';
import type { Path } from '../problem.ts';

export interface RouteAt {
  readonly route: Route;
  readonly path: Path;
  readonly parent: Route | undefined;
}

/** The routes in configuration order, with inherited options resolved. */
export function routesOf(config: Config): readonly RouteAt[] {
  const descend = (route: Route, path: Path, parent?: Route): readonly RouteAt[] => [
    { route, path, parent },
    ...route.routes.flatMap((child, index) => descend(child, [...path, 'routes', index], route)),
  ];
  return descend(new RouteTree(config.route).root, ['route']);
}

/** The routes that lead to each receiver, directly, by escalation or through a schedule. Unused receivers are absent. */
export type RoutesByReceiver = ReadonlyMap<string, readonly Route[]>;

export function routesByReceiver(config: Config, routes: readonly RouteAt[]): RoutesByReceiver {
  const followUps = followUpsOf(config.receivers);
  const schedules = config.extensions?.schedules ?? [];
  const originals = new Map(config.receivers.map(({ name, contact }) => [name, contact?.copyOf]));
  const contacts = new Map(
    config.receivers.map((each) => [
      each.name,
      contactsOf(each, schedules)
        .map((name) => originals.get(name) ?? name)
        .concat(each.step?.integrationsFrom ?? []),
    ]),
  );
  const byReceiver = new Map<string, Route[]>();
  for (const { route } of routes) {
    const first = route.options.receiver;
    const escalated = escalationChain(first, followUps).map(({ rule }) => rule.receiver);
    const reached = [first, ...escalated].flatMap((name) => [name, ...(contacts.get(name) ?? [])]);
    for (const receiver of reached) {
      const known = byReceiver.get(receiver);
      if (known === undefined) byReceiver.set(receiver, [route]);
      else known.push(route);
    }
  }
  return byReceiver;
}

/** The routes that lead to anyone by each contact method. Unused methods are absent. */
export function routesByMethod(config: Config, used: RoutesByReceiver): RoutesByReceiver {
  const byMethod = new Map<string, Set<Route>>();
  for (const { name, contact } of config.receivers) {
    if (contact === undefined) continue;
    for (const route of used.get(name) ?? [])
      byMethod.set(contact.method, (byMethod.get(contact.method) ?? new Set()).add(route));
  }
  return new Map([...byMethod].map(([method, routes]) => [method, [...routes]]));
}
