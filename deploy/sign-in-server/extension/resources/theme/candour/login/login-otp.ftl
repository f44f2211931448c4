<#import "template.ftl" as ui>
<@ui.page "Enter the code from your app">
  <@ui.form button="Continue" id="kc-otp-login-form">
    <#if otpLogin.userOtpCredentials?size gt 1>
      <fieldset class="field">
        <legend>Which app are you using?</legend>
        <#list otpLogin.userOtpCredentials as app>
          <label><input type="radio" name="selectedCredentialId" value="${app.id}"<#if app.id == otpLogin.selectedCredentialId> checked</#if>> ${app.userLabel}</label>
        </#list>
      </fieldset>
    </#if>
    <@ui.field name="otp" label="Code shown for Candour in your authenticator app" autocomplete="one-time-code" numeric=true/>
  </@ui.form>
</@ui.page>
