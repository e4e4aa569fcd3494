// A base class for nodes that speak Maelstrom's protocol on standard input and output.
import {realpathSync} from 'node:fs';
import {createInterface} from 'node:readline';
import {fileURLToPath} from 'node:url';

// Error codes. After TIMEOUT the request may or may not take effect; after the others it does not.
export const TIMEOUT = 0, NOT_SUPPORTED = 10, UNAVAILABLE = 11, NO_SUCH_KEY = 20,
  PRECONDITION_FAILED = 22;

// An error reply. A handler throws it to send one, and `call` throws it on receiving one.
export class RpcError extends Error {
  constructor(code, text) {
    super(text);
    this.code = code;
  }
}

// Returns whether the module of this `import.meta` is the program, and not imported by it.
export const isMain = (meta) => fileURLToPath(meta.url) === realpathSync(process.argv[1]);

// Passes a request of type x to the method `onX`, and replies `x_ok` with its result.
export class Node {
  id = '';
  nodeIds = [];
  #lastMsgId = 0;
  #waiting = new Map();

  onInit(body) {
    this.id = body.node_id;
    this.nodeIds = body.node_ids;
  }

  send(dest, body) {
    process.stdout.write(JSON.stringify({src: this.id, dest, body}) + '\n');
  }

  // Sends a request and returns its reply.
  async call(dest, body, timeoutMs = 1000) {
    const msgId = ++this.#lastMsgId;
    let timer;
    const reply = await new Promise((resolve) => {
      const timeout = {type: 'error', code: TIMEOUT, text: `no reply from ${dest}`};
      timer = setTimeout(resolve, timeoutMs, timeout);
      this.#waiting.set(msgId, resolve);
      this.send(dest, {...body, msg_id: msgId});
    });
    clearTimeout(timer);
    this.#waiting.delete(msgId);
    if (reply.type === 'error') throw new RpcError(reply.code, reply.text);
    return reply;
  }

  run() {
    const lines = createInterface({input: process.stdin});
    lines.on('close', () => process.exit());
    lines.on('line', (line) => {
      const {src, body} = JSON.parse(line);
      if ('in_reply_to' in body) this.#waiting.get(body.in_reply_to)?.(body);
      else this.#handle(src, body);
    });
  }

  async #handle(src, body) {
    const method = 'on' + body.type[0].toUpperCase() + body.type.slice(1);
    let reply;
    try {
      if (!this[method]) throw new RpcError(NOT_SUPPORTED, `unknown type ${body.type}`);
      reply = {type: `${body.type}_ok`, ...await this[method](body, src)};
    } catch (error) {
      if (!(error instanceof RpcError)) throw error;
      reply = {type: 'error', code: error.code, text: error.message};
    }
    if ('msg_id' in body) this.send(src, {...reply, in_reply_to: body.msg_id});
  }
}
