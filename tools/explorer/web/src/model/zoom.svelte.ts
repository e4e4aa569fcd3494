// Which stretch of the run the time line shows, in places of the axis. It follows the focus.
import type {Focus} from './focus.svelte';

const kMessages = 70; // one after another, that a run at first shows
const kWhileGrowing = 20; // likewise, of a run that is being played
const kPast = 0.85; // of the window

export class Zoom {
  from = $state(0);
  to = $state(1);

  constructor(private readonly focus: Focus) {}

  private get length(): number {
    return this.focus.axis.length;
  }
  get whole(): boolean {
    return this.to - this.from >= this.length * 0.999;
  }
  // Another run is in focus: `anew`, so near that single messages can be told, or as near as it was.
  enter(anew: boolean): void {
    if (this.focus.run!.growth) return this.grow(anew);
    if (anew || this.to > this.length || this.wasWhole) this.fit();
    const near = this.length / (kMessages * this.focus.run!.flights.delay);
    if (anew && near > 2) this.by(near);
    this.follow();
  }
  // The window keeps its size, and leaves room for what will happen.
  private grow(isNewRun: boolean): void {
    if (!isNewRun && this.wasWhole && this.focus.honest) return this.fit();
    this.set(this.from, isNewRun ? kWhileGrowing * this.focus.run!.flights.delay : this.to - this.from);
    this.follow();
  }
  private wasWhole = true;
  fit(): void {
    this.set(0, this.length);
  }
  by(factor: number, around = this.focus.axis.place(this.focus.time)): void {
    const least = this.focus.run!.flights.delay * 4, now = this.to - this.from;
    const size = Math.min(Math.max(this.length, now), Math.max(least, now / factor));
    const share = Math.max(0, Math.min(1, (around - this.from) / now));
    this.set(around - size * share, size);
  }
  // Fills the window with the messages that lead up to a time.
  leadUpTo(time: number): void {
    const {axis} = this.focus, {flights} = this.focus.run!, {delay} = flights, [first] = flights.spans();
    const place = axis.place(time), busy = place - axis.place(first?.[0] ?? 0) + delay / 2;
    const size = Math.min(this.length, kMessages * delay, Math.max(2 * delay, busy / kPast));
    this.set(place - size * kPast, size);
  }
  pan(distance: number): void {
    this.set(this.from + distance, this.to - this.from);
  }
  follow(): void {
    if (this.whole) return;
    const now = this.focus.axis.place(this.focus.time), size = this.to - this.from;
    if (now >= this.from + size * 0.08 && now <= this.to - size * 0.12) return;
    this.set(now - size * (now > this.from + size / 2 ? 0.35 : 0.65), size);
  }
  private set(from: number, size: number): void {
    this.from = Math.max(0, Math.min(this.length - size, from));
    this.to = this.from + size;
    this.wasWhole = this.whole;
  }
}
