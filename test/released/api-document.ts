/** The parts of an OpenAPI 3.0 document that decide whether a program keeps working. */
export interface ApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Partial<Record<Method, Operation>>>>>;
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

export const METHODS = ['get', 'post', 'put', 'patch', 'delete'] as const;
export type Method = (typeof METHODS)[number];

export interface Operation {
  readonly parameters?: readonly Parameter[];
  readonly requestBody?: { readonly required?: boolean; readonly content?: Content };
  readonly responses?: Readonly<Record<string, { readonly content?: Content }>>;
}

export interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly required?: boolean;
  readonly schema?: Schema;
}

export type Content = Readonly<Record<string, { readonly schema?: Schema }>>;

export interface Schema {
  readonly type?: string;
  readonly nullable?: boolean;
  readonly enum?: readonly unknown[];
  readonly 'x-extensible-enum'?: readonly unknown[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly oneOf?: readonly Schema[];
  readonly anyOf?: readonly Schema[];
}

/** The routes with every reference replaced by its schema, because naming a schema changes nothing for a program. */
export const spelledOut = ({ paths, components }: ApiDocument): ApiDocument['paths'] => {
  const resolve = (_key: string, value: { $ref?: string; allOf?: { $ref?: string }[] } | null): unknown => {
    const reference = value?.$ref ?? value?.allOf?.[0]?.$ref;
    return reference === undefined
      ? value
      : resolve('', (components?.schemas?.[reference.split('/').at(-1) ?? ''] ?? {}) as object);
  };
  return JSON.parse(JSON.stringify(paths, resolve)) as ApiDocument['paths'];
};
