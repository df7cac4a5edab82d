// The bindings that the build generates from crates/node.

export function initSync(options: { module: Uint8Array }): unknown;
export function run(arguments_: string[]): number;
