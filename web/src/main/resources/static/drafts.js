// Saves each long form as a private draft while it is filled in, and before the user leaves the page.
// A form that is saved "in place" keeps its own draft, and is sent to its own URL.
const PAUSE = 1500 // after the last keystroke
const LONGEST_WAIT = 10000 // during continuous typing, and between attempts after a failure
const TIMEOUT = 15000
const KEEPALIVE_LIMIT = 60000 // browsers refuse larger requests that outlive their page

const OFFLINE = 'Your latest changes are not saved, because we cannot reach the service. Keep this page open and we will keep trying.'
const SIGNED_OUT = 'Your latest changes are not saved, because you have signed out. Keep this page open and sign in again in another tab.'
const REFUSED = 'Your latest changes cannot be saved. Copy anything you need before you leave this page.'

const clockTime = () =>
  new Date().toLocaleTimeString('en-GB', { timeZone: 'Europe/London', hour: 'numeric', minute: '2-digit', hourCycle: 'h12' }).replace(/\s/, '')

class Draft {
  constructor (status) {
    this.status = status
    this.form = status.closest('form')
    this.inPlace = 'inPlace' in status.dataset
    this.id = new FormData(this.form).get('draft-state')?.split(';')[0]
    this.saved = this.content()
    this.queue = Promise.resolve()
    this.form.classList.add('cd-saves-as-typed')
    this.form.addEventListener('input', () => this.typed())
  }

  content () {
    return new URLSearchParams([...new FormData(this.form)].filter(([, value]) => typeof value === 'string')).toString()
  }

  // A form that is being submitted is saved, or accepted, by that request.
  get unsaved () {
    return this.touched && !this.submitted && this.content() !== this.saved
  }

  typed () {
    this.touched = true
    this.submitted = false
    this.deadline ||= Date.now() + LONGEST_WAIT
    this.saveIn(Math.min(PAUSE, this.deadline - Date.now()))
  }

  saveIn (delay) {
    clearTimeout(this.timer)
    this.timer = setTimeout(() => this.save(), delay)
  }

  // Requests go one at a time, so that an older one cannot overwrite a newer.
  save () {
    clearTimeout(this.timer)
    this.deadline = 0
    this.queue = this.queue.then(() => this.unsaved && this.send()).finally(() => { this.sending = false })
    return this.queue
  }

  async send () {
    const body = this.content()
    let response
    this.sending = true
    try {
      response = await fetch(this.inPlace ? this.form.getAttribute('action') : '/kept/draft', {
        method: 'POST',
        headers: { 'Content-Type': 'application/x-www-form-urlencoded' },
        body: this.inPlace ? `${body}&go=save` : body,
        keepalive: body.length < KEEPALIVE_LIMIT,
        signal: AbortSignal.timeout?.(TIMEOUT)
      })
    } catch {
      return this.retry(OFFLINE)
    }
    // An expired session still saves, and then redirects to the page that says so.
    if (response.status === 204 || new URL(response.url).searchParams.get('form') === 'draft') {
      this.saved = body
      this.show(`Draft saved at ${clockTime()}.${this.inPlace ? '' : ' Only you can see it.'}`, false)
      this.keepOnReload()
    } else if (response.redirected && !this.inPlace) {
      this.retry(SIGNED_OUT)
    } else if (response.redirected || response.status >= 500 || response.status === 429) {
      this.retry(OFFLINE)
    } else {
      this.show(REFUSED, true)
    }
  }

  retry (message) {
    this.show(message, true)
    this.saveIn(LONGEST_WAIT)
  }

  show (message, failed) {
    if (this.status.textContent !== message) this.status.textContent = message
    this.status.classList.toggle('cd-draft-status--failed', failed)
  }

  // A URL that names an earlier saved form would bring that back.
  keepOnReload () {
    const url = new URL(location.href)
    if (url.searchParams.has('kept')) {
      url.searchParams.set('kept', this.id)
      history.replaceState(null, '', url)
    }
  }
}

const drafts = [...document.querySelectorAll('.cd-draft-status')].map(status => new Draft(status))
const unsaved = () => drafts.filter(draft => draft.unsaved)
const saveAll = () => Promise.all(unsaved().map(draft => draft.save()))

document.addEventListener('click', async event => {
  const link = event.target.closest('a[href]:not([target], [href^="#"])')
  const opensElsewhere = event.ctrlKey || event.metaKey || event.shiftKey
  if (link && !opensElsewhere && !event.defaultPrevented && unsaved().length > 0) {
    event.preventDefault()
    await saveAll()
    location.assign(link.href)
  }
})

let resubmitting = false
document.addEventListener('submit', async event => {
  const { target: form, submitter } = event
  if (event.defaultPrevented) return
  // A save in place that arrived after its form would put older answers back.
  const sending = drafts.find(draft => draft.inPlace && draft.sending)
  if (!resubmitting && (sending || unsaved().some(draft => draft.form !== form))) {
    event.preventDefault()
    await (sending?.queue ?? saveAll())
    resubmitting = true
    form.requestSubmit(submitter)
    resubmitting = false
  } else {
    drafts.filter(draft => draft.form === form).forEach(draft => { draft.submitted = true })
  }
})

addEventListener('beforeunload', event => {
  if (unsaved().length > 0) {
    saveAll()
    event.preventDefault()
  }
})
document.addEventListener('visibilitychange', () => { if (document.hidden) saveAll() })
addEventListener('online', saveAll)
