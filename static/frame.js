// Shows the title until the modules arrive, and says why a frame stays empty. No module, because a frame without an origin (`sandbox`) may load none unless the server allows it.
// Site generators may add this script to other pages, where it finds nothing to do.
document.querySelector('.raftglass-frame .raftglass-title')?.append(new URLSearchParams(location.search).get('title') ?? 'Raftglass');
document.querySelector('.raftglass-frame script[type=module]')?.addEventListener('error', () => {
  const isChinese = (new URLSearchParams(location.search).get('locale') ?? navigator.language).startsWith('zh');
  // The sandbox may also forbid to open the page, so its address can be read.
  const reason = document.createElement('p');
  const isAlone = window.origin === 'null';
  reason.setAttribute('role', 'alert');
  reason.textContent = isChinese
    ? `${isAlone ? '此 iframe 的 sandbox 属性缺少 allow-same-origin，浏览器因此禁止 Raftglass 加载脚本和保存数据。' : '无法加载 Raftglass。'}请在新标签页中打开：`
    : `${isAlone ? 'This iframe is sandboxed without allow-same-origin, so Raftglass cannot load its scripts or store data. '
      : 'Raftglass could not be loaded. '}Open it in a new tab: `;
  const way = document.createElement('a');
  way.href = `index.html${location.search}${location.hash}`;
  way.target = '_blank';
  way.textContent = way.href;
  reason.append(way);
  document.body.append(reason);
});
