// Returns a sentence for each fault in the layout of the open page, at the window's present width.
() => {
  const LEAST_GAP = 8
  const LEAST_TARGET = 44
  const CARDS = '.cd-card, .cd-warning, .cd-due, .cd-outcome, .govuk-summary-card, .govuk-inset-text, .govuk-notification-banner, .govuk-error-summary'
  const BLOCKS = CARDS + ', h1, h2, h3, h4, p, ul, ol, dl, table, details, .govuk-button'
  const CONTROLS = 'a[href], button, summary, select, textarea, input:not([type=hidden])'
  const faults = new Set()

  const isClipped = element => element !== null && (getComputedStyle(element).clipPath === 'inset(50%)' || isClipped(element.parentElement))
  const isShown = element => element.checkVisibility() && element.getBoundingClientRect().height > 1 && !isClipped(element)
  const shown = selector => [...document.querySelectorAll(selector)].filter(isShown)
  const name = element => `${element.localName} "${(element.innerText || element.name || element.textContent).trim().replace(/\s+/g, ' ').slice(0, 40)}"`
  const areApart = (a, b) => !a.contains(b) && !b.contains(a)
  // How far two boxes reach into each other. A negative distance is the gap between them.
  const across = (a, b) => Math.min(a.right, b.right) - Math.max(a.left, b.left)
  const down = (a, b) => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top)

  // A drawing places its own links. The design system's small radios and checkboxes reach a little beyond their rows.
  const controls = shown(CONTROLS).filter(control => !control.closest('svg, .govuk-skip-link'))
  const isChoice = control => control.matches('[type=radio], [type=checkbox]')
  const boxes = controls.filter(control => !isChoice(control)).flatMap(control => [...control.getClientRects()].map(box => ({ control, box })))
  boxes.forEach((a, index) => {
    for (const b of boxes.slice(index + 1)) {
      if (across(a.box, b.box) > 1 && down(a.box, b.box) > 1 && areApart(a.control, b.control)) {
        faults.add(`${name(a.control)} overlaps ${name(b.control)}`)
      }
    }
  })
  // A button's shadow hangs below its box, so two buttons look joined before their boxes meet.
  const buttons = shown('.govuk-button').map(button => ({ button, box: button.getBoundingClientRect() }))
  buttons.forEach((a, index) => {
    for (const b of buttons.slice(index + 1)) {
      if (across(a.box, b.box) > -2 && down(a.box, b.box) > -3) faults.add(`${name(a.button)} overlaps ${name(b.button)}`)
    }
  })

  const blocks = shown(`main :is(${BLOCKS})`).map(block => ({ block, box: block.getBoundingClientRect() }))
  for (const card of blocks.filter(({ block }) => block.matches(CARDS))) {
    const touching = blocks.find(({ block, box }) =>
      areApart(card.block, block) && Math.max(across(card.box, box), down(card.box, box)) > 0 && Math.min(across(card.box, box), down(card.box, box)) > -LEAST_GAP)
    if (touching) faults.add(`the card ${name(card.block)} touches ${name(touching.block)}`)
  }

  // A heading that is a link, or that heads a row or a card, says something by itself.
  const main = document.querySelector('main')
  for (const heading of shown('main :is(h1, h2, h3, h4)').filter(heading => !heading.querySelector('a, label') && !heading.closest('li, .govuk-panel'))) {
    const walker = document.createTreeWalker(main, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_TEXT)
    walker.currentNode = heading
    let next
    do next = walker.nextNode()
    while (next && (heading.contains(next) || !(next instanceof Text ? next.data.trim() && isShown(next.parentElement) : next.matches(CONTROLS + ', svg, img') && isShown(next))))
    const following = (next instanceof Text ? next.parentElement : next)?.closest('h1, h2, h3, h4')
    if (!next || (following && following.localName <= heading.localName)) faults.add(`${name(heading)} is a heading over nothing`)
  }

  const beyond = document.documentElement.scrollWidth - document.documentElement.clientWidth
  if (beyond > 0) faults.add(`the page scrolls sideways by ${beyond} pixels`)

  // A link that shares its line with other words is as tall as the line, as the accessibility guidelines allow.
  const isInText = link => {
    if (!link.matches('a, .cd-link-button') || !getComputedStyle(link).display.startsWith('inline')) return false
    let line = link.parentElement
    while (getComputedStyle(line).display === 'inline') line = line.parentElement
    const sharesLine = node => node instanceof Text
      ? node.data.trim() !== ''
      : node instanceof Element && node !== link && getComputedStyle(node).display.startsWith('inline') && [...node.childNodes].some(sharesLine)
    return [...line.childNodes].some(sharesLine)
  }
  if (innerWidth <= 640) {
    for (const control of controls) {
      const height = Math.round(control.getBoundingClientRect().height)
      if (height < LEAST_TARGET && !isInText(control)) faults.add(`${name(control)} is only ${height} pixels tall`)
    }
  }
  return [...faults]
}
