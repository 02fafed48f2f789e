/** esbuild gives the text of such a file. */
declare module "*.txt" {
  const text: string;
  export default text;
}

/** It copies this one, and gives its address. */
declare module "*.wasm?url" {
  const address: string;
  export default address;
}
