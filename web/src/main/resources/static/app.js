import { initAll } from './ds/govuk-frontend.min.js'

initAll()

// browsers do not send a form again when somebody comes back to its answer: they find it at this address
const back = document.getElementById('main-content')?.dataset.back
if (back) history.replaceState(null, '', back)

// Files are checked before they are sent, because the proxy's refusal would lose the rest of the form.
const uploadError = (files, { largest, maxFiles = Infinity, maxTotal = Infinity }) => {
  const megabytes = bytes => `${Math.ceil(bytes / 2 ** 20)} MB`
  const large = files.find(file => file.size > Number(largest))
  const total = files.reduce((sum, file) => sum + file.size, 0)
  if (large) return `“${large.name}” is too large. Select a file of up to ${megabytes(largest)}.`
  if (files.length > Number(maxFiles)) return `Select up to ${maxFiles} files.`
  if (total > Number(maxTotal)) return `These files total ${megabytes(total)}. Attach up to ${megabytes(maxTotal)} at a time.`
  return ''
}
for (const field of document.querySelectorAll('input[type=file][data-largest]')) {
  const look = () => {
    const error = uploadError([...field.files], field.dataset)
    field.setCustomValidity(error && `${error} Nothing was sent.`)
    return field.reportValidity()
  }
  field.addEventListener('change', look)
  field.form.addEventListener('submit', sent => look() || sent.preventDefault())
}

// what goes on behind the page is looked at again until it has ended
const follow = (url, shown, ended) => {
  const again = async () => {
    const answer = await fetch(url, { credentials: 'same-origin', cache: 'no-store' })
    if (answer.status === 503) return setTimeout(again, 5000)
    const page = new DOMParser().parseFromString(await answer.text(), 'text/html')
    const now = page.querySelector('[data-look-again]')
    if (answer.ok && now) {
      shown.replaceChildren(...now.childNodes)
      setTimeout(again, 2000)
    } else {
      ended()
    }
  }
  setTimeout(again, 2000)
}
const looking = document.querySelector('[data-look-again]')
if (looking) follow(location.href, looking, () => location.reload())

// a form whose answer is slow shows the progress that another page gives
for (const shown of document.querySelectorAll('form [data-progress]')) {
  shown.closest('form').addEventListener('submit', () => follow(shown.dataset.progress, shown, () => shown.replaceChildren()))
}
