<#import "template.ftl" as ui>
<@ui.page "This page has expired">
  <p><a href="${url.loginAction}">Carry on from where you were</a>, or <a href="${url.loginRestartFlowUrl}">start again</a>.</p>
</@ui.page>
