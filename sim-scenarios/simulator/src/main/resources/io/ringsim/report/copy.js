// Adds a Copy button after each command. An element with data-copy gets one before it, which copies that attribute.
for (const source of document.querySelectorAll('code.command, [data-copy]')) {
  const whole = source.getAttribute('data-copy');
  const label = whole === null ? 'Copy' : 'Copy all';
  const button = Object.assign(document.createElement('button'), { type: 'button', className: 'copy', textContent: label });
  button.style.userSelect = 'none';
  button.onblur = () => (button.textContent = label); // only the last button says "Copied"
  button.onclick = async () => {
    getSelection()?.selectAllChildren(source);
    try {
      await navigator.clipboard.writeText(whole ?? source.textContent ?? '');
      button.textContent = 'Copied';
    } catch {
      button.textContent = 'Press Ctrl+C'; // the browser refuses the clipboard, but the text is selected
    }
  };
  if (whole === null) source.after(' ', button);
  else source.before(button);
}
