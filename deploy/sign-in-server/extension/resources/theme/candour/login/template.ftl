<#-- The frame of every page, under the name and parameters that Keycloak's own pages call. -->
<#macro registrationLayout bodyClass="" displayInfo=false displayMessage=true displayRequiredFields=false>
<#local failed = (message.type)! == "error">
<#local heading><#nested "header"></#local>
<!DOCTYPE html>
<html lang="en-GB">
<head>
<meta charset="utf-8">
<title><#if failed>Error: </#if>${heading?markup_string?replace("<[^>]*>", "", "r")?trim?no_esc} - Candour</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<link rel="icon" href="${url.resourcesPath}/icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="${url.resourcesPath}/candour.css">
<script type="importmap">{"imports": {"rfc4648": "${url.resourcesCommonPath}/vendor/rfc4648/rfc4648.js"}}</script>
</head>
<body>
<header><div class="width">Candour</div></header>
<main class="width">
  <#-- Keycloak's warnings only repeat the heading. -->
  <#if displayMessage && failed>
    <div class="problem" role="alert"><h2>There is a problem</h2><p class="error">${kcSanitize(message.summary)?no_esc}</p></div>
  <#elseif displayMessage && message?has_content && message.type != "warning">
    <p class="inset">${kcSanitize(message.summary)?no_esc}</p>
  </#if>
  <h1>${heading}</h1>
  <#if auth?has_content && auth.showUsername() && auth.attemptedUsername?has_content>
    <p>For ${auth.attemptedUsername}. <a href="${url.loginRestartFlowUrl}">Use another account</a></p>
  </#if>
  <#if recovering!false>
    <p class="inset">You used a recovery code. When you finish this page, your previous apps and passkeys will stop working.</p>
  </#if>
  <#nested "form">
  <#if otherFactor??><@option "factor" otherFactor>Use ${(otherFactor == "app")?then("an authenticator app", "a passkey")} instead</@option></#if>
  <#if recovering!false><@option "keep" "on">Keep my current app or passkey</@option></#if>
  <#if auth?has_content && auth.showTryAnotherWayLink()><@option "tryAnotherWay" "on">Try another way, such as a recovery code</@option></#if>
  <#nested "socialProviders">
  <#if displayInfo><#nested "info"></#if>
</main>
<footer><p class="width">
  <#if properties.support?has_content>If you need help, contact support: ${properties.support}<#else>If you need help, contact your safeguarding partnership’s business unit.</#if>
</p></footer>
</body>
</html>
</#macro>

<#-- A page whose body is its only section. -->
<#macro page heading displayMessage=true>
  <@registrationLayout displayMessage=displayMessage; section><#if section == "header">${heading}<#elseif section == "form"><#nested></#if></@registrationLayout>
</#macro>

<#macro form button id="form">
  <form id="${id}" action="${url.loginAction}" method="post" novalidate>
    <#nested>
    <button class="button" id="kc-login">${button}</button>
    <#if isAppInitiatedAction??><button class="button secondary" name="cancel-aia" value="true">Cancel</button></#if>
  </form>
</#macro>

<#-- A labelled input. It shows the page's error unless that belongs to another field. -->
<#macro field name label autocomplete type="text" value="" numeric=false ownsError=true>
  <#local invalid = ownsError && (message.type)! == "error">
  <div class="field<#if invalid> invalid</#if>">
    <label for="${name}">${label}</label>
    <#if invalid><p class="error" id="${name}-error">${kcSanitize(message.summary)?no_esc}</p></#if>
    <input id="${name}" name="${name}" type="${type}" value="${value}" autocomplete="${autocomplete}" spellcheck="false"
      <#if numeric>inputmode="numeric"</#if> <#if invalid>aria-invalid="true" aria-describedby="${name}-error"</#if>>
  </div>
</#macro>

<#macro option name value>
  <form action="${url.loginAction}" method="post"><p><button class="link" name="${name}" value="${value}"><#nested></button></p></form>
</#macro>
