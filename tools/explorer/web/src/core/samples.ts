// For tests: the share of a thorough test's seeds that `./dev accept NAME PART` asks for.
export function sampledSeeds(seeds: number): number {
  return Math.ceil(seeds / Math.max(Number(process.env.ORDAIN_PART) || 1, 1));
}
