// Answers each line after a timer and a job in the thread pool.
import { randomBytes } from 'node:crypto';
import { createInterface } from 'node:readline';

let beats = 0;
setInterval(() => (beats += 1), 50);

createInterface({ input: process.stdin }).on('line', async (line) => {
  await new Promise((resolve) => setTimeout(resolve, Math.random() * 3));
  randomBytes(4, (error, secret) => {
    const litter = new Array(2000).fill(0).map((zero, index) => ({ index }));
    console.error(process.pid, process.hrtime.bigint(), beats, litter.length, error);
    console.log(secret.toString('hex'), Math.random(), Date.now(), line);
  });
});
