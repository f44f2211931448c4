package org.candour.application.cases.protections;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.cases.files.AttachmentTarget;
import org.candour.application.cases.files.IncomingFile;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.engine.Northshire;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.protections.RestrictedContent;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

@OnDatabase
@DisplayName("A restricted file that a related case also holds")
class CopiedFilesTest {
  private static final String SECRET = "The source is a neighbour.";
  private static final String OPEN = "The family moved in May.";

  private RestrictableReturn council;
  private AttachmentService attachments;
  private TenantUser manager;
  private long original;

  private void sent(TestStore db) throws IOException {
    DecidedCase decided = DecidedCase.on(db);
    council =
        new RestrictableReturn(
                decided.at(),
                Northshire.version(
                    1, LocalDate.of(2026, 1, 1), PathwayFixtures.withRestrictableReturns()),
                decided.reference())
            .send();
    attachments =
        new SearchScenario(decided.at(), council.reference(), decided.meeting()).attachments();
    manager = council.at().user("manager");
    original = council.attach(attachments, "Source.txt", SECRET.getBytes(StandardCharsets.UTF_8));
  }

  private void restrict() {
    council.restrict(Set.of(), Set.of(original));
  }

  private String caseWith(String... contents) throws IOException {
    String reference = council.at().refer("manager", Commands.refer("police", "A fall."));
    for (String content : contents) {
      attach(new AttachmentTarget.InCase(reference), content);
    }
    return reference;
  }

  private void attach(AttachmentTarget target, String content) throws IOException {
    var bytes = new ByteArrayInputStream(content.getBytes(StandardCharsets.UTF_8));
    done(
        attachments.attach(
            manager, target, new IncomingFile("Copy.txt", bytes), CommandOptions.now()));
  }

  private String link(String reference, String to) {
    var link = new CaseLinkCommand.LinkCase(to, CaseLinkEvent.Relation.SAME_FAMILY);
    done(council.casework().caseLinks().execute(manager, reference, link, CommandOptions.now()));
    return reference;
  }

  private void name(String reference, String child) {
    var naming = new ReviewCommand.RecordFacts(Map.of("name", new Value.Text(child)));
    CommandOptions options =
        CommandOptions.now().withVersionTag(council.at().view("manager", reference).tag());
    done(council.casework().cases().execute(manager, reference, naming, options));
  }

  private Set<Long> withheld(String reference) {
    return RestrictedContent.in(council.at().view("manager", reference).history()).sequences();
  }

  private List<ProtectionsView.Row> rows(String reference) {
    return council.casework().protections().view(manager, reference).orElseThrow().rows();
  }

  private void decide(String reference, ProtectionCommand command) {
    done(
        council
            .casework()
            .protections()
            .execute(manager, reference, command, CommandOptions.now()));
  }

  @Test
  void is_withheld_whichever_comes_last_and_spreads_no_further(TestStore db) throws IOException {
    sent(db);
    String earlier = link(caseWith(SECRET, OPEN), council.reference());
    String later = link(caseWith(), council.reference());
    restrict();
    attach(new AttachmentTarget.InCase(later), SECRET);
    String linkedLast = link(caseWith(SECRET), council.reference());

    for (String related : List.of(earlier, later, linkedLast)) {
      assertThat(withheld(related)).hasSize(1);
      assertThat(rows(related).stream().flatMap(row -> row.sources().stream()))
          .extracting(ProtectionsView.Source::reference)
          .containsExactly(Optional.of(council.reference()));
    }
    assertThat(withheld(link(caseWith(SECRET), earlier))).isEmpty();
  }

  @Test
  void is_withheld_once_a_new_name_shows_that_the_cases_are_related(TestStore db)
      throws IOException {
    sent(db);
    restrict();
    String same = caseWith(SECRET);
    String namesake = caseWith(SECRET);
    name(same, "Ada Elm");
    name(namesake, "Tom Elm");
    assertThat(withheld(same)).isEmpty();

    name(council.reference(), "Ada Elm");

    assertThat(withheld(same)).hasSize(1);
    assertThat(withheld(namesake)).isEmpty();
  }

  @Test
  void outlasts_its_source_and_stays_lifted_until_it_is_restricted_anew(TestStore db)
      throws IOException {
    sent(db);
    String other = link(caseWith(SECRET), council.reference());
    restrict();
    assertThat(rows(other))
        .extracting(ProtectionsView.Row::subject)
        .containsExactly("another case: Copy.txt");
    ProtectionKey copy = rows(other).get(0).key();

    decide(other, new ProtectionCommand.LiftProtection(copy, "It is public.", List.of()));
    attach(new AttachmentTarget.InCase(other), SECRET);
    council.casework().backfills().backfillProtections(manager.partnership());
    assertThat(withheld(other)).isEmpty();

    council.liftAll();
    restrict();
    rows(other).forEach(row -> decide(other, new ProtectionCommand.KeepProtection(row.key())));
    assertThat(rows(other)).hasSize(2).allMatch(ProtectionsView.Row::checked);
    council.liftAll();
    assertThat(withheld(other)).hasSize(2);
    assertThat(rows(other)).noneMatch(ProtectionsView.Row::checked);
  }

  @Test
  void stays_in_use_by_an_agency_that_sent_it(TestStore db) throws IOException {
    sent(db);
    String other = link(caseWith(), council.reference());
    council.at().onCase("manager", other, Commands.nameAgencies("council", "police"));
    for (String agency : List.of("police", "council")) {
      attach(
          new AttachmentTarget.InCase(
              other, Optional.of(new ReviewStepKey("review-1", "returns")), Optional.of(agency)),
          SECRET);
    }
    restrict();

    RestrictedContent content = RestrictedContent.in(council.at().view("manager", other).history());
    assertThat(content.sequences()).hasSize(1);
    assertThat(content.except(by -> by.agency().equals("council")).sequences()).isEmpty();
  }
}
