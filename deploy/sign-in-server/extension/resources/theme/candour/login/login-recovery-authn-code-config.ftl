<#import "template.ftl" as ui>
<#assign recovery = recoveryAuthnCodesConfigBean>
<#assign codes = recovery.generatedRecoveryAuthnCodesList?map(code -> code[0..3] + "-" + code[4..7] + "-" + code[8..])>
<@ui.page "Save your recovery codes">
  <p>If you lose your phone or passkey, you can sign in with one of these. Keep them with their numbers, somewhere other than your phone. We will not show them again.</p>
  <ol id="recovery-codes"><#list codes as code><li><code>${code}</code></li></#list></ol>
  <p><a download="candour-recovery-codes.txt" href="data:text/plain,<#list codes as code>${code?counter}.%20${code}%0D%0A</#list>">Download the codes</a></p>
  <@ui.form "I have saved them">
    <input type="hidden" name="generatedRecoveryAuthnCodes" value="${recovery.generatedRecoveryAuthnCodesAsString}">
    <input type="hidden" name="generatedAt" value="${recovery.generatedAt?c}">
    <input type="hidden" name="userLabel" value="Recovery codes">
  </@ui.form>
</@ui.page>
