// Lets Node import the console's modules: it resolves their libraries, and gives them the few globals that they read
// when they are loaded. `.ci/console` unpacks the libraries from the jars that the gateway serves them from.
import { registerHooks } from 'node:module';

const LIBRARIES = {
  preact: 'preact/dist/preact.mjs',
  'preact/hooks': 'preact/hooks/dist/hooks.mjs',
  htm: 'htm/dist/htm.mjs',
};

registerHooks({
  resolve: (name, context, next) =>
    next(name in LIBRARIES ? import.meta.resolve(`../../../target/console-types/${LIBRARIES[name]}`) : name, context),
});

globalThis.location = new URL('http://console.test/');
globalThis.addEventListener = () => {};
