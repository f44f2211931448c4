<#import "template.ftl" as ui>
<@ui.page "Enter a recovery code">
  <p>You saved these when you set up your account. If you have lost them too, contact support.</p>
  <@ui.form "Continue"><@ui.field name="recoveryCodeInput" label="Recovery code number ${recoveryAuthnCodesInputBean.codeNumber?c}" autocomplete="off"/></@ui.form>
</@ui.page>
