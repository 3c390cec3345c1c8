// The part of wasm-bindgen's output that the scripts in `static/` use. The type check runs before the build.
import type { ActivityResult } from '../../static/raft-glass.d.ts';

export default function init(options?: { module_or_path: Promise<ArrayBuffer> }): Promise<unknown>;
export function mount(
  root: Element,
  state?: string,
  onResult?: (result: ActivityResult) => void,
  packager?: (activity: string) => Promise<void>,
): { resume(state: string): void };
export function version(): string;
