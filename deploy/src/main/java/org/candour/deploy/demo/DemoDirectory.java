package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;
import org.candour.application.cases.papers.LetterheadService;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.OrganisationCommand;
import org.candour.application.common.command.OrganisationDetails;
import org.candour.application.common.command.TenantUser;
import org.candour.application.people.organisations.OrganisationService;

/** Adds a demo partnership's letterhead and named organisations. */
record DemoDirectory(LetterheadService letterheads, OrganisationService organisations) {
  /** Adds those that a data file lists for the manager's partnership. */
  void seed(TenantUser manager, String file) {
    for (JsonNode partnership :
        DemoDataFiles.itemsOf(manager.partnership(), DemoDataFiles.read(file))) {
      addLetterhead(manager, partnership);
      partnership.path("organisations").forEach(each -> addOrganisation(manager, each));
    }
  }

  private void addLetterhead(TenantUser manager, JsonNode partnership) {
    LetterheadService.Update letterhead =
        new LetterheadService.Update(
            partnership.path("address").asText(),
            partnership.path("telephone").asText(),
            "business.unit@example.org",
            Optional.empty(),
            false);
    DemoScriptRunner.requireSuccess(letterheads.save(manager, letterhead));
  }

  private void addOrganisation(TenantUser manager, JsonNode organisation) {
    OrganisationDetails details =
        new OrganisationDetails(
            organisation.path("agency").asText(),
            organisation.path("name").asText(),
            "",
            Optional.empty(),
            Optional.empty());
    OrganisationCommand add =
        new OrganisationCommand.AddOrganisation(details, Optional.empty(), false);
    DemoScriptRunner.requireSuccess(organisations.execute(manager, add, CommandOptions.now()));
  }
}
