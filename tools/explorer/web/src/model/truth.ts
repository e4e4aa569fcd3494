// Reads the core's statements about a step (tools/explorer/truth.h).
import type {At, Statement} from '../core/protocol';

export const statementsOf = ({truth}: At, is: string): Statement[] => truth.filter(statement => statement.is === is);

export const roleOf = ({truth}: At, node: string): Statement | undefined =>
  truth.find(statement => statement.is === 'role' && statement.node === node);
