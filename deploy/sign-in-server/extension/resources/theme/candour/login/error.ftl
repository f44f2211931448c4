<#import "template.ftl" as ui>
<#assign home = properties.service?has_content?then(properties.service, (client.baseUrl)!"")>
<@ui.page heading="You have not been signed in" displayMessage=false>
  <p>${kcSanitize(message.summary)?no_esc}</p>
  <#if home?has_content><p><a href="${home}">Start again</a></p></#if>
</@ui.page>
