import {
  HTTP_CODE_METADATA,
  METHOD_METADATA,
  MODULE_METADATA,
  PATH_METADATA,
  ROUTE_ARGS_METADATA,
} from '@nestjs/common/constants.js';
import { RouteParamtypes } from '@nestjs/common/enums/route-paramtypes.enum.js';
import { FASTIFY_ROUTE_CONFIG_METADATA } from '@nestjs/platform-fastify/constants.js';
import { RequestMethod, type Type } from '@nestjs/common';
import type * as z from 'zod/mini';
import type { EndpointOptions } from './endpoint.ts';

export const V2_PREFIX = '/api/v2';
export const EXT_PREFIX = '/api/ext/v1';

/** A route, as the decorators of its controller declare it. */
export interface RouteDefinition extends EndpointOptions {
  readonly method: string;
  /** Below the route prefix, with parameters in braces: `/api/v2/silence/{silenceID}`. */
  readonly path: string;
  /** The status of a success response. */
  readonly status: number;
  readonly query: z.ZodMiniType | undefined;
  readonly body: z.ZodMiniType | undefined;
  /** Path parameters that have a schema. */
  readonly params: ReadonlyMap<string, z.ZodMiniType>;
}

/** Nest's parameter metadata for `@Body()`, `@Query()` or `@Param()`. */
interface HandlerArgument {
  readonly data?: string;
  readonly schema?: z.ZodMiniType;
}

/** Lists the routes of a module and its imports without starting the application. */
export function routesOfModule(root: Type): readonly RouteDefinition[] {
  const modules = new Set<object>([root]);
  for (const module of modules)
    for (const imported of metadata<object[]>(MODULE_METADATA.IMPORTS, module) ?? [])
      modules.add(imported);
  return [...modules]
    .flatMap((module) => metadata<Type[]>(MODULE_METADATA.CONTROLLERS, module) ?? [])
    .flatMap(routesOfController);
}

/** @throws Error if a handler has no `@Endpoint()` */
export function routesOfController(controller: Type): readonly RouteDefinition[] {
  const members: Record<string, { readonly value?: object }> = Object.getOwnPropertyDescriptors(
    controller.prototype,
  );
  return Object.entries(members).flatMap(([name, { value: handler }]) => {
    if (handler === undefined) return [];
    const method = metadata<RequestMethod>(METHOD_METADATA, handler);
    if (method === undefined) return [];
    const config = metadata<{ endpoint?: EndpointOptions }>(FASTIFY_ROUTE_CONFIG_METADATA, handler);
    if (config?.endpoint === undefined)
      throw new Error(`${controller.name}.${name} has no @Endpoint()`);
    const body = argumentsOf(controller, name, RouteParamtypes.BODY)[0]?.schema;
    const query = argumentsOf(controller, name, RouteParamtypes.QUERY)[0]?.schema;
    const params = argumentsOf(controller, name, RouteParamtypes.PARAM).flatMap(
      ({ data, schema }) =>
        data === undefined || schema === undefined ? [] : [[data, schema] as const],
    );
    const { endpoint } = config;
    return pathsOf(controller, handler).map((path) => ({
      ...endpoint,
      method: RequestMethod[method],
      path,
      status:
        metadata<number>(HTTP_CODE_METADATA, handler) ??
        (method === RequestMethod.POST ? 201 : 200),
      query,
      body,
      params: new Map(params),
    }));
  });
}

/** Whether a path belongs to a JSON API, which follows go-openapi's conventions for errors and trailing slashes. */
export function isApiPath(path: string): boolean {
  return path.startsWith(`${V2_PREFIX}/`) || path.startsWith(`${EXT_PREFIX}/`);
}

function pathsOf(controller: Type, handler: object): readonly string[] {
  const prefix = metadata<string>(PATH_METADATA, controller) ?? '';
  return [metadata<string | string[]>(PATH_METADATA, handler) ?? ''].flat().map((path) => {
    const segments = `${prefix}/${path}`.split('/').filter((segment) => segment !== '');
    return `/${segments.join('/')}`.replaceAll(/:(\w+)/g, '{$1}');
  });
}

function argumentsOf(controller: Type, handler: string, type: RouteParamtypes): HandlerArgument[] {
  const all = Reflect.getMetadata(ROUTE_ARGS_METADATA, controller, handler) as
    Record<string, HandlerArgument> | undefined;
  return Object.entries(all ?? {}).flatMap(([key, argument]) =>
    key.startsWith(`${type}:`) ? [argument] : [],
  );
}

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- reflection is untyped
function metadata<T>(key: string, target: object): T | undefined {
  return Reflect.getMetadata(key, target) as T | undefined;
}
