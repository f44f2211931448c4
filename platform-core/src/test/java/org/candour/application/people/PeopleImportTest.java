package org.candour.application.people;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.application.Casework;
import org.candour.application.Commands;
import org.candour.application.common.command.AppointmentCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.crypto.IssuedInvitationLink;
import org.candour.application.common.imports.ImportChoices;
import org.candour.application.common.imports.ImportOption;
import org.candour.application.common.imports.ImportPreview;
import org.candour.application.common.imports.ImportResult;
import org.candour.application.common.imports.TableImport;
import org.candour.application.common.request.ReferenceDataCache;
import org.candour.application.messaging.mail.MailFailure;
import org.candour.application.messaging.mail.MailOutbox;
import org.candour.application.messaging.mail.RenderedMail;
import org.candour.document.read.table.Cell;
import org.candour.document.read.table.Row;
import org.candour.document.read.table.Sheet;
import org.candour.document.read.table.TableFile;
import org.candour.document.read.table.TableReader;
import org.candour.document.read.table.UnreadableTableException;
import org.candour.domain.body.appointment.Appointment;
import org.candour.domain.body.appointment.Holding;
import org.candour.domain.body.appointment.HoldsPost;
import org.candour.domain.body.appointment.WorksFor;
import org.candour.domain.journal.AppointmentEvent.AppointmentEnded.Because;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.LondonTime;
import org.candour.engine.NominatedGroupFixture;
import org.candour.engine.people.Roster;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("Importing people")
class PeopleImportTest {
  private static final String HEADINGS = "Name|Email|Agency|Roles|Interest|Last day\n";
  private static final String BO =
      "Bo Li|bo@x.org|Northshire ICB|Designated Nurse, Lay member, Members' Group|no\n";

  /** A partnership whose business manager is Ann. */
  private record Unit(TestStore db) {
    static Unit on(TestStore db) {
      AppointmentCommand.Appoint manager =
          Commands.appoint(
              new PersonId("ann"),
              "council",
              new HoldsPost("manager"),
              LondonTime.dayOf(TestStore.NOW));
      db.appointFirst(cache(), () -> TestStore.NOW, "Ann Carter", manager);
      return new Unit(db);
    }

    Casework casework() {
      return new Casework(db.store(), cache(), () -> TestStore.NOW);
    }

    TenantUser user(String person) {
      return db.user(person);
    }

    TableImport importer(boolean handOver) {
      return casework().people().importer(user("ann"), handOver).orElseThrow();
    }

    ImportResult save(String rows) throws UnreadableTableException {
      return done(
          importer(true).confirm(table(rows), ImportChoices.NONE.with(ImportOption.NO_LEAVERS)));
    }

    Roster roster() {
      return casework().people().view(user("ann"), Optional.empty()).orElseThrow().roster();
    }

    void accept(String person, IssuedInvitationLink link) {
      done(
          casework()
              .invitationAcceptance()
              .acceptInvitation(
                  user(person),
                  AccountProfile.fromClaims(
                      Map.of("email", person + "@x.org", "email_verified", true)),
                  link.secret()));
    }

    void end(Holding role) {
      String id =
          roster().held().stream()
              .filter(held -> held.appointment().holding().equals(role))
              .findFirst()
              .orElseThrow()
              .id();
      done(
          casework()
              .people()
              .execute(
                  user("ann"),
                  new AppointmentCommand.EndAppointment(
                      id, Optional.empty(), Because.OTHER, Optional.empty()),
                  CommandOptions.now()));
    }
  }

  private static ReferenceDataCache cache() {
    return TestStore.newCache(NominatedGroupFixture.FRAMEWORK);
  }

  private static TableFile table(String rows) throws UnreadableTableException {
    return TableReader.read((HEADINGS + rows).getBytes(StandardCharsets.UTF_8));
  }

  private static List<String> leftOut(ImportResult result) {
    return result.preview().leftOut().stream()
        .skip(1)
        .map(ImportPreview.RowMessage::message)
        .toList();
  }

  @Test
  void invites_a_person_once_and_gives_no_role_until_they_accept(TestStore db) throws Exception {
    Unit unit = Unit.on(db);
    String rows = BO + "Li, Bo|BO@x.org|Northshire Schools|\n";
    TableImport otherWindow = unit.importer(true);

    ImportResult result = unit.save(rows);

    assertThat(result.links()).hasSize(1);
    assertThat(unit.roster().appointments().all()).hasSize(1);
    assertThat(leftOut(unit.save(rows))).containsOnly("Already invited, with these roles.");
    assertThat(otherWindow.confirm(table(rows), ImportChoices.NONE))
        .isInstanceOf(Outcome.Refused.class);
    unit.accept("bo", result.links().get(0));
    assertThat(
            unit.roster()
                .appointments()
                .heldBy(new PersonId("bo"), LondonTime.dayOf(TestStore.NOW)))
        .extracting(Appointment::holding)
        .containsExactlyInAnyOrder(
            new HoldsPost("nurse"), NominatedGroupFixture.LAY, new WorksFor("schools"));
    assertThat(unit.casework().people().importer(unit.user("bo"), true)).isEmpty();
  }

  @Test
  void says_why_each_bad_row_is_left_out_and_saves_the_rest(TestStore db) throws Exception {
    List<List<String>> cases =
        List.of(
            List.of(BO.strip(), "Already in an earlier row"),
            List.of("Cy|bo@x.org|icb", "Bo Li has this email address"),
            List.of("Bo Li|bo.li@x.org|icb", "not with this email address"),
            List.of("Ann Carter|ann@x.org|police", "already in the partnership"),
            List.of("Cy|cy@x,org|icb", "is not one email address"),
            List.of("Cy||icb", "Enter their work email address"),
            List.of("Cy|cy@x.org||Agency contact", "Select their agency"),
            List.of("Cy|cy@x.org|Coastguard", "not one of your agencies"),
            List.of("Cy|cy@x.org|icb|Agency contact; Manager", "“Manager” does not name one role"),
            List.of("Cy|cy@x.org|icb|Agency contact; Lay member|no", "It is given to Bo Li"),
            List.of("Cy|cy@x.org|icb|Deputy: Lay member|yes", "not eligible"),
            List.of("Cy|cy@x.org|icb|Deputy: Lay member", "needs an answer"),
            List.of("Cy|cy@x.org|icb|Chief Constable", "only open to staff of"),
            List.of("Cy|cy@x.org|icb|Clinician", "can only be made by"),
            List.of("Cy|cy@x.org|icb|||1/2/2020", "Left on 1 February 2020"));
    Unit unit = Unit.on(db);

    ImportResult result =
        unit.save(BO + cases.stream().map(each -> each.get(0)).collect(Collectors.joining("\n")));

    assertThat(leftOut(result))
        .zipSatisfy(cases, (message, each) -> assertThat(message).contains(each.get(1)));
    assertThat(unit.roster().people()).hasSize(2);
  }

  @Test
  void needs_no_agency_for_an_independent_role(TestStore db) throws Exception {
    Unit unit = Unit.on(db);

    unit.accept("di", unit.save("Di Ash|di@x.org||Lay member|no").links().get(0));

    assertThat(
            unit.roster()
                .appointments()
                .heldBy(new PersonId("di"), LondonTime.dayOf(TestStore.NOW)))
        .extracting(Appointment::agency)
        .containsExactly(Appointment.NO_AGENCY);
  }

  @Test
  @Tag("long")
  void takes_a_hundred_roles_at_a_time(TestStore db) throws Exception {
    String rows =
        IntStream.range(0, 101)
            .mapToObj(i -> "Person " + i + "|p" + i + "@x.org|icb\n")
            .collect(Collectors.joining());
    Unit unit = Unit.on(db);
    assertThat(unit.save(rows).links()).hasSize(100);
    assertThat(unit.save(rows).links()).hasSize(1);
  }

  @Test
  void warns_of_a_shared_post_wide_access_and_an_unusual_address(TestStore db) throws Exception {
    ImportResult result =
        Unit.on(db)
            .save(
                "Bo|bo@x.org|council|Chief Executive\nCy|cy@x.org|council|Chief Executive\nDi|di@x.ogr|council|Business Manager||3/4/2040");
    assertThat(result.preview().guesses().toString())
        .contains(
            "already given to Bo", "ends in x.ogr", "Di can read cases", "day before the month");
  }

  @Test
  void an_old_list_restores_neither_an_ended_role_nor_a_leaver(TestStore db) throws Exception {
    Unit unit = Unit.on(db);
    unit.accept("bo", unit.save(BO).links().get(0));
    unit.end(NominatedGroupFixture.LAY);
    assertThat(leftOut(unit.save(BO))).singleElement().asString().contains("has ended");
    unit.end(new HoldsPost("nurse"));
    assertThat(leftOut(unit.save(BO))).singleElement().asString().contains("who has left");
  }

  private static List<Holding> rolesOfBo(Unit unit, int daysLater) {
    return Leaving.remaining(
            new PersonId("bo"), unit.roster(), TestStore.NOW.plus(Duration.ofDays(daysLater)))
        .map(role -> role.appointment().holding())
        .toList();
  }

  @Test
  void ends_every_role_of_a_member_who_is_listed_as_having_left(TestStore db) throws Exception {
    Unit unit = Unit.on(db);
    unit.accept("bo", unit.save(BO).links().get(0));
    String left = "|bo@x.org|icb|||1/2/2020\n";

    assertThat(leftOut(unit.save("Cy Ng" + left)))
        .singleElement()
        .asString()
        .contains("still has access");
    assertThat(
            unit.save(BO.replace("Designated", "Agency contact, Designated") + "Bo Li" + left)
                .saved())
        .isFalse();
    assertThat(rolesOfBo(unit, 0)).hasSizeGreaterThan(1);

    assertThat(unit.save("Bo Li" + left).saved()).isTrue();
    assertThat(rolesOfBo(unit, 0)).isEmpty();
    assertThat(leftOut(unit.save("Bo Li" + left))).singleElement().asString().contains("Left on");
  }

  @Test
  void gives_a_member_the_last_day_that_the_list_gives(TestStore db) throws Exception {
    Unit unit = Unit.on(db);
    unit.accept("bo", unit.save(BO).links().get(0));
    List<Holding> roles = rolesOfBo(unit, 0);

    unit.save(BO.strip() + "|" + LondonTime.dayOf(TestStore.NOW).plusDays(3));

    assertThat(rolesOfBo(unit, 3)).isEqualTo(roles);
    assertThat(rolesOfBo(unit, 4)).isEmpty();
  }

  @Test
  void an_invitation_waits_for_a_mail_server_that_is_down(TestStore db) throws Exception {
    assertThat(done(Unit.on(db).importer(false).confirm(table(BO), ImportChoices.NONE)).links())
        .isEmpty();
    MailOutbox outbox = new MailOutbox(db.store(), cache(), () -> TestStore.NOW.plusSeconds(1));
    outbox.markFailed(outbox.next(db.here()).orElseThrow(), MailFailure.AWAY);

    MailOutbox later = new MailOutbox(db.store(), cache(), () -> TestStore.NOW.plusSeconds(3600));
    RenderedMail mail = later.next(db.here()).orElseThrow();
    later.markSent(mail);

    assertThat(mail.address()).isEqualTo("bo@x.org");
    assertThat(later.next(db.here())).isEmpty();
  }

  private static Row row(int number, Cell name, String rest) {
    return new Row(
        number,
        Stream.concat(Stream.of(name), Stream.of(rest.split(",", -1)).map(Cell::of)).toList(),
        false,
        List.of());
  }

  private static Sheet sheet(String name, Row... rows) {
    return new Sheet(
        name,
        false,
        Stream.concat(Stream.of(row(1, Cell.of("Name"), "Email,Agency")), Stream.of(rows)).toList(),
        Set.of(),
        false,
        List.of());
  }

  /** Lists Bo and Cy with one more column. */
  private static TableFile pair(String heading, String bo, String cy)
      throws UnreadableTableException {
    return TableReader.read(
        "Name,Email,Agency,%s\nBo,bo@x.org,icb,%s\nCy,cy@x.org,icb,%s"
            .formatted(heading, bo, cy)
            .getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void takes_only_those_who_are_known_to_be_current(TestStore db) throws Exception {
    TableImport importer = Unit.on(db).importer(true);
    for (TableFile file :
        List.of(
            pair("Left?", "No", "Yes"),
            pair("Current", "Yes", "No"),
            pair("Current", "Yes", "Yes?"),
            pair("Status", "Current", "Left"),
            pair("Status", "Current", "Seconded"),
            pair("Status", "Current", ""),
            pair("Last day", "", "Gone"),
            pair("Last day", "", "#REF!"))) {
      ImportPreview<?> preview = importer.preview(file, ImportChoices.NONE);
      assertThat(preview.taken())
          .as("%s", file)
          .extracting(row -> row.cells().get(0))
          .containsExactly("Bo");
      assertThat(preview.canSave()).isTrue();
    }
  }

  @Test
  void remembers_what_yes_means_only_under_the_same_heading(TestStore db) throws Exception {
    Unit unit = Unit.on(db);
    ImportChoices matched =
        new ImportChoices(
            Map.of(),
            Map.of(new ImportChoices.ColumnText("status", "Active: Yes"), "current"),
            Set.of());
    assertThat(done(unit.importer(true).confirm(pair("Active", "Yes", "No"), matched)).links())
        .hasSize(1);
    assertThat(unit.importer(true).preview(pair("Left?", "", "Yes"), ImportChoices.NONE).taken())
        .isEmpty();
    assertThat(unit.importer(true).preview(pair("Active", "", "Yes"), ImportChoices.NONE).taken())
        .hasSize(1);
  }

  @Test
  void invites_no_one_until_told_that_what_it_did_not_understand_marks_no_leaver(TestStore db)
      throws Exception {
    TableImport importer = Unit.on(db).importer(true);
    Cell remarked = new Cell("Di", "", "", false, false, false, List.of("A comment is not read."));
    TableFile file =
        new TableFile(
            List.of(
                sheet(
                    "People",
                    row(2, new Cell("Bo", "", "#FF0000", false, false), "bo@x.org,icb"),
                    row(3, new Cell("Cy", "", "", true, false), "cy@x.org,icb"),
                    row(4, Cell.of("Former members"), ""),
                    row(5, remarked, "di@x.org,icb,gone")),
                sheet("Leavers", row(2, Cell.of("Ed"), "ed@x.org,icb"))),
            0,
            List.of());
    ImportResult unanswered = done(importer.confirm(file, ImportChoices.NONE));
    assertThat(unanswered.saved()).isFalse();
    assertThat(unanswered.preview().leaverSigns().toString())
        .contains(
            "“Leavers”",
            "Column D",
            "Row 2: red",
            "Row 3: partly struck",
            "Row 4: “Former members”",
            "Row 5");
    assertThat(unanswered.preview().guesses())
        .contains(new ImportPreview.RowMessage("People", 5, "Column A: A comment is not read."));
    assertThat(
            done(importer.confirm(file, ImportChoices.NONE.with(ImportOption.NO_LEAVERS))).links())
        .hasSize(4);
  }

  @Test
  void takes_a_police_extension_and_loses_only_a_bad_number(TestStore db) throws Exception {
    ImportResult result =
        done(
            Unit.on(db)
                .importer(true)
                .confirm(pair("Telephone", "101 ext 4432", "ask Bo"), ImportChoices.NONE));
    assertThat(result.links()).hasSize(2);
    assertThat(result.preview().guesses())
        .singleElement()
        .asString()
        .contains("“ask Bo”", "Only this cell");
  }

  private static TableFile listWith(String heading, String text) throws UnreadableTableException {
    return TableReader.read(
        ("Name|Email|Agency|Roles|Interest|" + heading + "\n" + BO.strip() + "|" + text)
            .getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void asks_about_a_status_and_leavers_in_one_preview(TestStore db) throws Exception {
    TableImport importer = Unit.on(db).importer(true);
    TableFile file = listWith("Status|Desk", "Active|North");
    ImportPreview<?> first = importer.preview(file, ImportChoices.NONE);
    ImportPreview<?> matched =
        importer.preview(
            file,
            new ImportChoices(
                Map.of(),
                Map.of(new ImportChoices.ColumnText("status", "Status: Active"), "current"),
                Set.of()));
    assertThat(first.asksAboutLeavers()).isTrue();
    assertThat(matched.taken()).hasSize(1);
    assertThat(matched.hasNewsSince(first))
        .as("%s %s", matched.values(), matched.guesses())
        .isFalse();
  }

  @Test
  void asks_about_a_note_beside_a_name(TestStore db) throws Exception {
    TableFile file =
        new TableFile(
            List.of(
                sheet(
                    "People",
                    row(2, Cell.of("Ann Old (gone)"), "a@x.org,icb"),
                    row(3, Cell.of("Sue Pike - Finished"), "b@x.org,icb"),
                    row(4, Cell.of("Di Lee LEFT"), "c@x.org,icb"),
                    row(5, Cell.of("Dr. Zoë O’Dea-Hart"), "d@x.org,icb"))),
            0,
            List.of());
    assertThat(Unit.on(db).importer(true).preview(file, ImportChoices.NONE).leaverSigns())
        .extracting(sign -> sign.substring(0, 5))
        .containsExactly("Row 2", "Row 3", "Row 4");
  }

  @Test
  void remembers_what_a_blank_means_only_for_a_list_with_the_same_headings(TestStore db)
      throws Exception {
    Unit unit = Unit.on(db);
    ImportChoices matched =
        new ImportChoices(
                Map.of(),
                Map.of(new ImportChoices.ColumnText("status", "Status: (empty)"), "current"),
                Set.of())
            .with(ImportOption.NO_LEAVERS);
    String list = "Name|Email|Agency|Status%s\n%s|%<s@x.org|Northshire ICB|\n";
    done(unit.importer(true).confirm(list(list.formatted("", "Bo")), matched));

    assertThat(
            unit.importer(true).preview(list(list.formatted("", "Cy")), ImportChoices.NONE).taken())
        .hasSize(1);
    assertThat(
            unit.importer(true)
                .preview(list(list.formatted("|Team", "Cy")), ImportChoices.NONE)
                .taken())
        .isEmpty();
  }

  private static TableFile list(String text) throws UnreadableTableException {
    return TableReader.read(text.getBytes(StandardCharsets.UTF_8));
  }
}
