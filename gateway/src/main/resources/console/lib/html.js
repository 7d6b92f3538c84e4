import htm from 'htm';
import { h } from 'preact';

/** The tag of all templates. Interpolated values become text nodes or attributes, never markup. */
export const html = htm.bind(h);
