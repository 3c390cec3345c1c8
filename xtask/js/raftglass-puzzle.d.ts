// The part of wasm-bindgen's output that `static/puzzle.js` uses. The type check runs before the build.
import type { ActivityResult } from '../../static/raft-glass.d.ts';

export default function init(): Promise<unknown>;
export function mount(
  root: Element,
  state?: string,
  onResult?: (result: ActivityResult) => void,
  packager?: (activity: string) => Promise<void>,
  measurer?: (activity: string) => Promise<number>,
): { resume(state: string): void };
export function version(): string;
