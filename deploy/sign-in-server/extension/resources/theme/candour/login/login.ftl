<#import "sign-in.ftl" as signIn>
<@signIn.page withPassword=true/>
