// What a protocol family's view provides: model/family.ts, with components as its pictures.
import type {Picture} from '../model/explorer.svelte';
import type * as model from '../model/family';

export type {Fields, LaneLook, Legend, MessageLook, NodeLook, Shown, StateField, Tone} from '../model/family';
export type Family = model.Family<Picture>;
export type TimeView = model.TimeView<Picture>;
