<#import "template.ftl" as ui>
<@ui.page "Check your email">
  <p>We have sent a code to <strong>${address}</strong>. Keep this page open. You can read the email on any device.</p>
  <@ui.form "Continue"><@ui.field name="code" label="8-digit code" autocomplete="one-time-code" numeric=true/></@ui.form>
  <details>
    <summary>The email has not arrived, or the address is wrong</summary>
    <p>It can take a few minutes. Check your junk folder too.</p>
    <form action="${url.loginAction}" method="post" novalidate>
      <@ui.field name="email" label="Work email address" type="email" autocomplete="email" value=address ownsError=false/>
      <button class="button secondary">Send a new code</button>
    </form>
  </details>
</@ui.page>
