// The script that the development server adds to the console's page.
{
  const { version, now } = document.currentScript.dataset;

  // The data is recorded, so the page's clock starts at the end of the recording.
  const offset = Number(now) - Date.now();
  const SystemDate = Date;
  globalThis.Date = class extends SystemDate {
    constructor(...parts) {
      super(...(parts.length ? parts : [SystemDate.now() + offset]));
    }

    static now() {
      return SystemDate.now() + offset;
    }
  };

  setInterval(async () => {
    if (document.hidden) return;
    const reply = await fetch('/dev/version');
    if (!reply.ok) console.error(await reply.text());
    else if ((await reply.text()) !== version) location.reload();
  }, 1000);
}
