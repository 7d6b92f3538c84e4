// The jar of htm has no types. This file is not served.
declare module 'htm' {
  const htm: { bind(h: unknown): (strings: TemplateStringsArray, ...values: unknown[]) => import('preact').VNode };
  export default htm;
}
