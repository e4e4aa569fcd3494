// What the scenario's JSON schema says of a place in it.
import type {Schema} from '../../core/schema';

export class ScenarioSchema {
  constructor(private readonly root: Schema) {}

  // All that hold for what lies at `path` ("*": an element of a list), for this protocol.
  at(path: string[], protocol: string): Schema[] {
    let here = this.flat(this.root, protocol);
    for (const step of path)
      here = here.flatMap(schema => this.below(schema, step)).flatMap(schema => this.flat(schema, protocol));
    return here;
  }

  private below({properties, additionalProperties, items}: Schema, step: string): Schema[] {
    const found = step === '*' ? items : (properties?.[step] ?? additionalProperties);
    return found && typeof found === 'object' ? [found] : [];
  }
  private flat(schema: Schema, protocol: string): Schema[] {
    const {$ref, allOf = [], anyOf = [], oneOf = [], if: only, then} = schema;
    const asked = only?.properties?.protocol?.const;
    if (asked !== undefined) return asked === protocol && then ? this.flat(then, protocol) : [];
    const named = $ref ? [this.root.definitions![$ref.split('/').at(-1)!]] : [];
    return [schema, ...[...named, ...allOf, ...anyOf, ...oneOf].flatMap(s => this.flat(s, protocol))];
  }
}
