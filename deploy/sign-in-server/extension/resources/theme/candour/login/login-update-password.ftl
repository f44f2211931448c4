<#import "template.ftl" as ui>
<#assign mismatch = messagesPerField.existsError("password-confirm")>
<@ui.page "Choose a password for Candour">
  <p>Use at least 12 characters, such as 3 random words. Do not use the password for your work account.</p>
  <@ui.form "Continue">
    <input hidden autocomplete="username" value="${username!''}">
    <input type="hidden" name="logout-sessions" value="on">
    <@ui.field name="password-new" label="New password" type="password" autocomplete="new-password" ownsError=!mismatch/>
    <@ui.field name="password-confirm" label="Type it again" type="password" autocomplete="new-password" ownsError=mismatch/>
  </@ui.form>
</@ui.page>
