<#import "template.ftl" as ui>
<@ui.page "Confirm your email address">
  <p>We will email you a code. Use it to set up your account, carry on where you stopped or choose a new password.</p>
  <@ui.form "Send the code"><@ui.field name="email" label="Work email address" type="email" autocomplete="email" value=address/></@ui.form>
  <p><a href="${url.loginUrl}">I already have a Candour password</a></p>
</@ui.page>
