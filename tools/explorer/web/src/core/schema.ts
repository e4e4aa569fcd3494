// The part of JSON Schema that the scenario's schema uses.
import type {Json} from './protocol';

export interface Schema {
  description?: string;
  default?: Json;
  type?: string;
  enum?: Json[];
  const?: Json;
  properties?: {[key: string]: Schema};
  additionalProperties?: boolean | Schema;
  items?: Schema;
  allOf?: Schema[];
  anyOf?: Schema[];
  oneOf?: Schema[];
  if?: Schema;
  then?: Schema;
  $ref?: string;
  definitions?: {[name: string]: Schema};
}
