// The page's sentences, in the window's language.

const ENGLISH = {
    keys: 'Keyboard input for Seglens',
    windows: 'Windows',
    closeWindow: 'Close this window',
    dropHint: 'Drop a folder or an archive here, or',
    blurred: 'For a sharp picture, choose File > Quit and start again.',
    dropHere: 'Drop to upload to Seglens',
    chooseFiles: 'Upload files…',
    chooseFolder: 'Upload a folder…',
    downloads: 'Downloads',
    downloadsHint: 'Files that you save in the folder "downloads" are sent to your browser and listed here. ' +
        'Seglens deletes its copies when the session ends.',
    tools: "For the broker's host",
    staticProgram: processor => `the static program, for Linux on ${processor} (see uname -m)`,
    noStaticProgram: 'For the static program, run packaging/dev static, and start this session again.',
    'seglens-collect': 'the collector, a shell script for any host',
    'seglens-replay': 'a Python script that produces exported records to a topic',
    needsArchive: name => `${name} was not uploaded. This browser leaves hidden files out of a folder, so a stopped ` +
        'broker would look crashed. Upload an archive of the folder instead: in the Finder, choose File > Compress.',
    listing: 'Listing the files…',
    uploading: (sent, total) => `Uploading: ${sent} of ${total}`,
    uploadBusy: 'Another upload is still running. Drop these files again when it has ended.',
    noRoom: (name, size, free) => `${name} was not uploaded. It needs ${size}, and the host of Seglens has ${free} ` +
        'free. Upload fewer files, or start Seglens with the folder where it lies.',
    uploadFailed: (name, why) => `${name} was not uploaded: ${why}`,
    noConnection: 'The file cannot be read, or the connection was lost.',
    andMore: (name, count) => `${name} (and ${count} more)`,
    dropRefused: name => `${name} was uploaded, but Seglens cannot open it while a dialog is open. ` +
        'Close the dialog, then press "Open the upload" in the bar below.',
    uploadWaits: 'The upload is complete.',
    openUpload: 'Open the upload',
    copyBlocked: 'The browser needs a click before it copies this to your clipboard.',
    copy: 'Copy',
    noClipboard: 'The browser does not let this page use the clipboard. Allow that in the site settings, and use an ' +
        'address that begins with http://127.0.0.1 or https.',
    pasteTooLong: 'The text is too long to paste. Save it as a file, and drop that here.',
    closed: 'Seglens was closed. Your uploads are kept until you stop the command that started it.',
    failed: 'Seglens ended with an error. The terminal in which you started it may say why.',
    restart: 'Start again',
    replaced: 'This session is now shown in another tab.',
    takeBack: 'Show it here',
    disconnected: 'The connection to Seglens was lost. If you have started it again, open the new address that it printed.',
    reconnect: 'Reconnect',
    ok: 'OK',
    cancel: 'Cancel',
};

const CHINESE = {
    keys: 'Seglens 的键盘输入',
    windows: '窗口',
    closeWindow: '关闭此窗口',
    dropHint: '把文件夹或归档拖到这里，或',
    blurred: '要获得清晰的画面，请选择“文件 > 退出”后重新启动。',
    dropHere: '松开即可上传到 Seglens',
    chooseFiles: '上传文件…',
    chooseFolder: '上传文件夹…',
    downloads: '下载',
    downloadsHint: '保存到“downloads”文件夹的文件会发送给浏览器，并列在这里。会话结束时，Seglens 会删除它保留的副本。',
    tools: '用于 broker 所在的主机',
    staticProgram: processor => `静态程序，适用于 ${processor} 上的 Linux（见 uname -m）`,
    noStaticProgram: '如需静态程序，请运行 packaging/dev static，再重新启动此会话。',
    'seglens-collect': '收集脚本，适用于任何主机的 shell 脚本',
    'seglens-replay': '把导出的消息写入主题的 Python 脚本',
    needsArchive: name => `${name} 未上传：此浏览器会漏掉文件夹中的隐藏文件，正常关闭的 broker 会因此看起来像是崩溃了。` +
        '请改为上传该文件夹的归档：在访达中选择“文件 > 压缩”。',
    listing: '正在列出文件…',
    uploading: (sent, total) => `正在上传：${sent} / ${total}`,
    uploadBusy: '另一项上传尚未结束。请等它结束后再拖入这些文件。',
    noRoom: (name, size, free) => `${name} 未上传：它需要 ${size}，而 Seglens 所在主机只有 ${free} 可用空间。` +
        '请少上传一些文件，或在文件夹所在的主机上用 Seglens 直接打开它。',
    uploadFailed: (name, why) => `${name} 未上传：${why}`,
    noConnection: '文件无法读取，或连接已断开。',
    andMore: (name, count) => `${name}（及另外 ${count} 项）`,
    dropRefused: name => `${name} 已上传，但有对话框打开时 Seglens 无法打开它。请关闭对话框，再点击下方的“打开上传的内容”。`,
    uploadWaits: '上传已完成。',
    openUpload: '打开上传的内容',
    copyBlocked: '浏览器要求点击一次，才能把内容复制到剪贴板。',
    copy: '复制',
    noClipboard: '浏览器不允许此页面使用剪贴板。请在网站设置中允许，并使用以 http://127.0.0.1 或 https 开头的地址。',
    pasteTooLong: '文本太长，无法粘贴。请把它保存为文件，再拖到这里。',
    closed: 'Seglens 已关闭。上传的文件会保留到你停止启动它的命令为止。',
    failed: 'Seglens 因错误而退出。启动它的终端中可能有原因。',
    restart: '重新启动',
    replaced: '此会话已在另一个标签页中显示。',
    takeBack: '在这里显示',
    disconnected: '与 Seglens 的连接已断开。如果你重新启动过它，请打开它输出的新地址。',
    reconnect: '重新连接',
    ok: '确定',
    cancel: '取消',
};

export let words;

export function translatePage(isChinese) {
    words = isChinese ? CHINESE : ENGLISH;
    document.documentElement.lang = isChinese ? 'zh-CN' : 'en';
    for (const element of document.querySelectorAll('[data-text]')) {
        element.textContent = words[element.dataset.text];
    }
    for (const element of document.querySelectorAll('[data-label]')) {
        element.setAttribute('aria-label', words[element.dataset.label]);
    }
    dispatchEvent(new Event('translated')); // for the parts that a script has made
}

export function sizeInWords(bytes) {
    const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
    let unit = 0;
    while (bytes >= 1024 ** (unit + 1) && unit + 1 < units.length) {
        unit += 1;
    }
    return `${(bytes / 1024 ** unit).toFixed(unit === 0 ? 0 : 1)} ${units[unit]}`;
}
