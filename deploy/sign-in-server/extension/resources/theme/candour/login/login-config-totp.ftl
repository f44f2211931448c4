<#import "template.ftl" as ui>
<#assign key = totp.totpSecretEncoded?replace(" ", "")>
<@ui.page "Set up an authenticator app">
  <p>You will need a code from the app each time you sign in. If you do not have one, install Microsoft Authenticator or Google Authenticator on your phone.</p>
  <p>On your phone now? <a href="otpauth://totp/Candour:${totp.username?url('UTF-8')}?secret=${key}&amp;issuer=Candour&amp;digits=${totp.policy.digits?c}&amp;period=${totp.policy.period?c}&amp;algorithm=${totp.policy.getAlgorithmKey()}">Add Candour to your app</a>, then come back. Otherwise, scan this with the app:</p>
  <img src="data:image/png;base64,${totp.totpSecretQrCode}" width="180" height="180" alt="QR code for your authenticator app">
  <details><summary>Type a key instead</summary><p><code>${totp.totpSecretEncoded}</code></p></details>
  <@ui.form "Continue">
    <input type="hidden" id="totpSecret" name="totpSecret" value="${totp.totpSecret}">
    <input type="hidden" name="userLabel" value="App added ${.now?string('d MMMM yyyy, HH:mm:ss z')}">
    <@ui.field name="totp" label="${totp.policy.digits}-digit code from the app" autocomplete="one-time-code" numeric=true/>
  </@ui.form>
</@ui.page>
