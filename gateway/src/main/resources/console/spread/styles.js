// The styles of sites and roll-outs load with the pages that show them, so that the first page stays light.
const link = document.createElement('link');
link.rel = 'stylesheet';
link.href = new URL('../styles/spread.css', import.meta.url).href;

// A page waits for its styles. If they cannot be loaded, it is shown without them.
await new Promise((resolve) => {
  link.onload = resolve;
  link.onerror = resolve;
  document.head.append(link);
});
