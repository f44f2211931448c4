package org.candour.deploy.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import org.candour.application.Casework;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.PeopleCommand;
import org.candour.application.common.command.PersonCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.policytext.TemplateParameters;
import org.candour.application.common.request.Caller;
import org.candour.config.calendar.BankHolidays;
import org.candour.deploy.admin.PartnershipProvisioner;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.domain.time.LondonTime;

/**
 * Adds the scrutineer's audits, two fictional partnerships, and three years of imported history for
 * every partnership.
 */
record DemoHistory(PartnershipProvisioner provisioner, Casework casework, DemoSeeder seeder) {

  /** Before the scrutineer's audits, whose reports count imported referrals too. */
  private static final String IMPORTED = "T-5 14:00";

  /** Plans the import of history, which throws if a row is left out, and the scrutineer's work. */
  void plan(PartnershipId partnership, DemoTimeline timeline) {
    JsonNode data = DemoDataFiles.read("history");
    for (JsonNode own : DemoDataFiles.itemsOf(partnership, data.path("partnerships"))) {
      timeline.at(IMPORTED, () -> importHistory(data, own, timeline.dates().today()));
    }
    new DemoScrutiny(
            casework.scrutinyAudits(),
            casework.scrutinyWorkspaces(),
            casework.cases(),
            casework.partnerships(),
            timeline)
        .seed(partnership);
  }

  /** Opens the partnership and plays its past, if it is fictional. Throws if refused. */
  void seed(PartnershipId partnership) {
    DemoDataFiles.itemsOf(partnership, DemoDataFiles.read("fictional")).forEach(this::open);
  }

  private void open(JsonNode fictional) {
    PartnershipId partnership = new PartnershipId(fictional.path("partnership").asText());
    LocalDate today = LondonTime.dayOf(casework.now());
    TemplateParameters parameters =
        new TemplateParameters(
            partnership, fictional.path("name").asText(), BankHolidays.ENGLAND_AND_WALES, today);
    if (!provisioner.openFromTemplate(fictional.path("template").asText(), parameters)) {
      return;
    }
    List<DemoUser> users =
        DemoUser.fictional().stream()
            .filter(user -> user.partnership().equals(partnership))
            .toList();
    // Its people were in post for the decisions that they are reported to have made.
    LocalDate since = today.minusYears(1);
    provisioner.appoint(partnership, users.get(0).holds(), since);
    TenantUser manager = new TenantUser(partnership, users.get(0).person());
    new DemoDirectory(casework.letterhead(), casework.organisations()).seed(manager, "fictional");
    for (DemoUser user : users.subList(1, users.size())) {
      // A script finds a reviewer by their address. No one else is emailed about the past.
      Optional<String> address =
          user.holds().isEmpty() ? Optional.of(user.emailAddress()) : Optional.empty();
      execute(manager, new PersonCommand.NamePerson(user.person(), user.name(), address));
      user.holds().forEach(role -> execute(manager, role.toCommand(since)));
    }
    users.forEach(user -> execute(manager, user.telephoneCommand()));
    DemoPrivacyNotice.seed(casework.privacyNotices(), manager);
    requireNone(seeder.playPast(partnership, manager(partnership).framework()));
    runScripts(partnership, fictional.path("cases"));
  }

  private void runScripts(PartnershipId partnership, Iterable<JsonNode> scripts) {
    requireNone(seeder.runScripts(partnership, manager(partnership).framework(), scripts));
  }

  private static void requireNone(List<String> refused) {

    if (!refused.isEmpty()) {
      throw new IllegalStateException(String.join(" ", refused));
    }
  }

  private void execute(TenantUser manager, PeopleCommand command) {
    DemoScriptRunner.requireSuccess(
        casework.people().execute(manager, command, CommandOptions.now()));
  }

  private void importHistory(JsonNode data, JsonNode own, LocalDate firstStart) {
    Caller manager = manager(new PartnershipId(own.path("partnership").asText()));
    new DemoHistoryTables(
            data, own, manager.framework(), LondonTime.dayOf(casework.now()), firstStart)
        .files()
        .forEach(
            (contents, file) -> {
              Outcome<ImportResult> outcome =
                  casework
                      .history()
                      .importer(manager.user(), contents)
                      .orElseThrow()
                      .confirm(file, ImportChoices.NONE);
              DemoScriptRunner.requireSuccess(outcome);
              ImportPreview<?> preview = ((Outcome.Done<ImportResult>) outcome).result().preview();
              if (preview.leftOut().size() > 1) { // the headings
                throw new IllegalStateException(
                    manager.user().partnership() + ": " + preview.leftOut());
              }
            });
  }

  private Caller manager(PartnershipId partnership) {
    return DemoUser.everyone()
        .filter(user -> user.partnership().equals(partnership))
        .map(
            user ->
                casework.partnerships().resolveCaller(new TenantUser(partnership, user.person())))
        .flatMap(Optional::stream)
        .filter(Caller::inBusinessUnit)
        .findFirst()
        .orElseThrow();
  }
}
