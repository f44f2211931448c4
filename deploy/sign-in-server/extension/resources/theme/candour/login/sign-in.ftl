<#import "template.ftl" as ui>
<#-- Once the realm has an organisation, Keycloak asks for the address first and the password afterwards. -->
<#macro page withPassword>
  <@ui.page "Sign in">
    <@ui.form withPassword?then("Sign in", "Continue")>
      <#if !usernameHidden??>
        <@ui.field name="username" label="Work email address" type="email" autocomplete="username" value=login.username!"" ownsError=messagesPerField.existsError("username")/>
      </#if>
      <#if withPassword>
        <@ui.field name="password" label="Candour password" type="password" autocomplete="current-password" ownsError=messagesPerField.existsError("password")/>
      </#if>
    </@ui.form>
    <#list (social.providers)![] as provider>
      <p><a href="${provider.loginUrl}">Sign in through ${provider.displayName}</a></p>
    </#list>
    <#if realm.resetPasswordAllowed>
      <p><a href="${url.loginResetCredentialsUrl}">I have forgotten my password</a></p>
      <p><a href="${url.loginResetCredentialsUrl}">Set up an account, or finish setting one up</a></p>
    </#if>
  </@ui.page>
</#macro>
