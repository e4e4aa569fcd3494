import type {Action} from '../../core/play_protocol';

// Whether the action has a button in the row of one of these clients.
export const hasRow = ({performers}: Action, clients: string[]): boolean => performers.some(name => clients.includes(name));
