// The section editor's pasting and formatting buttons. Pasted HTML never enters the page: the service reads it.
const TIMEOUT = 15000
const MARKER = /^( *)(?:#{1,6}|[-*+]|\d{1,9}[.)]) +/
const TABLE = '| Heading 1 | Heading 2 |\n| --- | --- |\n|  |  |\n|  |  |'

const TOO_LARGE = 'That is too much to paste at once. Copy a smaller part.'
const SIGNED_OUT = 'You have signed out. Sign in again in another tab, then try again.'
const OFFLINE = 'We cannot reach the service. Try again.'

const form = document.querySelector('.cd-editor')
const [toolbar] = document.getElementById('editor-tools').content.cloneNode(true).children
const FORMATTED = 'textarea[name=text], textarea[name^=report-answer-]'
let text = form.querySelector(FORMATTED)

const paragraph = textContent => Object.assign(document.createElement('p'), { textContent })

const read = async fields => {
  const failure = reason => ({ converted: '', remarks: [paragraph(reason)] })
  try {
    const response = await fetch('/report-text', {
      method: 'POST',
      body: new URLSearchParams({ csrf: form.elements.csrf.value, ...fields }),
      signal: AbortSignal.timeout?.(TIMEOUT)
    })
    if (response.redirected) return failure(SIGNED_OUT)
    if (!response.ok) return failure(response.status === 413 ? TOO_LARGE : OFFLINE)
    const page = new DOMParser().parseFromString(await response.text(), 'text/html')
    const part = id => page.getElementById(id)
    return { converted: part('converted').textContent, remarks: [...part('remarks').children] }
  } catch {
    return failure(OFFLINE)
  }
}

// Only this command keeps the browser's undo history. Its input event saves the draft.
const insert = (box, words) => {
  box.focus()
  if (!document.execCommand('insertText', false, words)) {
    box.setRangeText(words, box.selectionStart, box.selectionEnd, 'end')
    box.dispatchEvent(new Event('input', { bubbles: true }))
  }
}

// Inserts it between blank lines, and returns where it starts.
const insertBlock = (box, block) => {
  const before = box.value.slice(0, box.selectionStart)
  const after = box.value.slice(box.selectionEnd)
  const lead = before && '\n\n'.slice(before.match(/\n{0,2}$/)[0].length)
  const trail = after && '\n\n'.slice(after.match(/^\n{0,2}/)[0].length)
  insert(box, lead + block + trail)
  return before.length + lead.length
}

const paste = async (box, html, status) => {
  status.replaceChildren(paragraph('Pasting…'))
  box.readOnly = true
  const { selectionStart, selectionEnd } = box
  // What is typed meanwhile follows the pasted text.
  let typed = ''
  const hold = ({ key, ctrlKey, metaKey }) => {
    if (key === 'Backspace') typed = typed.slice(0, -1)
    else if (key === 'Enter') typed += '\n'
    else if (key.length === 1 && !ctrlKey && !metaKey) typed += key
  }
  box.addEventListener('keydown', hold)
  const { converted, remarks } = await read({ html: html.replace(/(src=["']?)data:[^"'\s>]+/g, '$1data:'), plain: !box.matches(FORMATTED) })
  box.removeEventListener('keydown', hold)
  box.readOnly = false
  box.setSelectionRange(selectionStart, selectionEnd)
  if (converted.includes('\n') || MARKER.test(converted)) {
    // Words typed next must not join a table's last row.
    insertBlock(box, converted.endsWith('|') ? `${converted}\n\n` : converted)
  } else if (converted) {
    insert(box, converted)
  }
  if (typed) insert(box, typed)
  const outcome = converted ? 'Check what you pasted' : 'Nothing was pasted'
  status.replaceChildren(...(converted && remarks.length === 0 ? [] : [paragraph(outcome), ...remarks]))
}

for (const box of form.querySelectorAll('textarea')) {
  const status = Object.assign(document.createElement('div'), { className: 'cd-editor__pasted' })
  status.setAttribute('role', 'status')
  box.after(status)
  const receive = event => {
    const html = (event.clipboardData ?? event.dataTransfer).getData('text/html')
    if (html) {
      event.preventDefault()
      if (!box.readOnly) paste(box, html, status)
    } else if (event.clipboardData?.files.length > 0) {
      status.replaceChildren(paragraph('Pictures and files cannot be pasted'))
    }
  }
  box.addEventListener('paste', receive)
  box.addEventListener('drop', receive)
}

// Saving now would leave out what is being pasted.
form.addEventListener('submit', event => {
  if (form.querySelector('textarea[readonly]')) event.preventDefault()
})

const selectLines = () => {
  const { value, selectionStart, selectionEnd } = text
  const start = value.slice(0, selectionStart).lastIndexOf('\n') + 1
  const end = `${value}\n`.indexOf('\n', Math.max(selectionStart, selectionEnd - 1))
  text.setSelectionRange(start, end)
  return value.slice(start, end).split('\n')
}

// Marks the selected lines, or unmarks them if all have this mark.
const mark = (existing, marker) => {
  const written = selectLines().filter(line => line.trim())
  const lines = written.length > 0 ? written : ['']
  const remove = lines.every(line => existing.test(line))
  const block = lines.map((line, index) => line.replace(MARKER, '$1').replace(/^ */, remove ? '' : `$&${marker(index + 1)} `)).join('\n')
  const end = insertBlock(text, block) + block.length
  text.setSelectionRange(end, end)
}

const tools = {
  subheading: () => mark(/^ *#+ /, () => '##'),
  bullets: () => mark(/^ *[-*+] /, () => '-'),
  numbers: () => mark(/^ *\d+[.)] /, number => `${number}.`),
  table: () => {
    selectLines()
    text.selectionStart = text.selectionEnd
    const start = insertBlock(text, TABLE) + '| '.length
    text.setSelectionRange(start, start + 'Heading 1'.length)
  }
}

// Enter at the end of an item starts the next. On an empty item it ends the list.
const continueList = event => {
  const { value, selectionStart, selectionEnd } = text
  if (event.key !== 'Enter' || event.shiftKey || event.isComposing || text.readOnly || (value[selectionEnd] ?? '\n') !== '\n') return
  const item = value.slice(0, selectionStart).split('\n').pop().match(/^( *)(?:-|(\d+)([.)])) (.*)/)
  if (!item) return
  event.preventDefault()
  const [, indent, number, stop, words] = item
  if (!words) selectLines()
  insert(text, words ? `\n${indent}${number ? `${Number(number) + 1}${stop}` : '-'} ` : '\n')
}

toolbar.addEventListener('click', ({ target }) => {
  if (target.dataset.tool && !text.readOnly) tools[target.dataset.tool]()
})

text?.before(toolbar)
for (const box of form.querySelectorAll(FORMATTED)) {
  box.addEventListener('keydown', continueList)
  box.addEventListener('focus', () => {
    if (box !== text) box.before(toolbar)
    text = box
  })
}

// A quotation goes into the box in use. Its name is sent only then, so that no draft holds it.
const inUse = Object.assign(document.createElement('input'), { type: 'hidden', name: 'box' })
form.addEventListener('focusin', ({ target }) => {
  if (target.matches(`${FORMATTED}, textarea[name*=recommendation]`)) inUse.value = target.name
})
form.addEventListener('submit', ({ submitter }) => {
  if (submitter?.name === 'quote') form.append(inUse)
})
