package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;
import org.candour.api.cases.CaseCommandParser;
import org.candour.api.cases.referral.AddReferralParser;
import org.candour.api.common.json.JsonRequest;
import org.candour.application.cases.referral.PublicReferralService;
import org.candour.application.cases.referral.ReferralInboxService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ReferralCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.lists.ListRows;
import org.candour.application.work.worklist.ListService;
import org.candour.domain.criteria.Facts;
import org.candour.domain.framework.Framework;

/** Turns on a demo partnership's public referral form, and sends its referrals. */
record DemoPublicReferrals(
    ReferralInboxService inbox,
    ListService lists,
    PublicReferralService referrals,
    DemoTimeline timeline) {
  static final String TURNED_ON = "T-20 11:00";

  void seed(TenantUser manager) {
    timeline.at(
        TURNED_ON,
        () -> DemoScriptRunner.requireSuccess(inbox.turn(manager, true, CommandOptions.now())));
    for (JsonNode item :
        DemoDataFiles.itemsOf(manager.partnership(), DemoDataFiles.read("public-referrals"))) {
      timeline.at(item.path("when").asText(), () -> receive(manager, item));
    }
  }

  private void receive(TenantUser manager, JsonNode item) {
    String partnership = manager.partnership().value();
    Framework framework = referrals.form(partnership).orElseThrow().framework();
    JsonRequest json =
        JsonRequest.of((ObjectNode) timeline.dates().resolve(item.path("referral"), Map.of()));
    ReferralCommand.Refer referral = CaseCommandParser.referral(json, framework);
    json.validate();
    if (item.get("add") instanceof ObjectNode add) {
      for (ListRows.CaseRow earlier :
          lists
              .referredBefore(manager, new Facts(referral.facts()).meaning(framework.meanings()))
              .stream()
              .limit(1)
              .toList()) {
        JsonRequest choices = JsonRequest.of(add.deepCopy().put("case", earlier.reference()));
        DemoScriptRunner.requireSuccess(
            inbox.execute(
                manager,
                AddReferralParser.parse(send(partnership, referral), choices),
                CommandOptions.now()));
      }
    } else {
      send(partnership, referral);
    }
  }

  private String send(String partnership, ReferralCommand.Refer referral) {
    return DemoScriptRunner.requireSuccess(referrals.send(partnership, referral, Optional::empty))
        .reference();
  }
}
