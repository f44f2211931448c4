package org.candour.application.cases.links;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.PanelFixture;
import org.candour.application.SearchScenario;
import org.candour.application.cases.CaseView;
import org.candour.application.common.command.AccessCommand;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CaseLinkCommand.LinkCase;
import org.candour.application.common.command.CaseLinkCommand.UnlinkCase;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ReviewCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.records.subjectaccess.PersonQuery;
import org.candour.application.records.subjectaccess.RecordId;
import org.candour.application.records.subjectaccess.Selection;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.CaseLinkEvent.Relation;
import org.candour.domain.journal.JournalEntry;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.Verify;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnDatabase
@DisplayName("A link between cases")
class CaseLinkServiceTest {
  private static final Relation FAMILY = Relation.SAME_FAMILY;

  private static Outcome<CaseLinkService.Links> execute(
      PanelFixture at, String person, String from, CaseLinkCommand command) {
    return at.casework().caseLinks().execute(at.user(person), from, command, CommandOptions.now());
  }

  private static Outcome<CaseLinkService.Links> link(PanelFixture at, String from, String to) {
    return execute(at, "manager", from, new LinkCase(to, FAMILY));
  }

  private static CaseLinkService.Links read(PanelFixture at, String person, String reference) {
    return at.casework().caseLinks().view(at.user(person), reference).orElseThrow();
  }

  private static List<String> linked(PanelFixture at, String person, String reference) {
    return read(at, person, reference).cases().stream().map(LinkedCase::reference).toList();
  }

  private static List<JournalEntry> entries(PanelFixture at, String person, String reference) {
    return read(at, person, reference).view().history().stream()
        .filter(entry -> entry.event() instanceof CaseLinkEvent)
        .toList();
  }

  private static String refusal(Outcome<?> outcome) {
    Outcome.Refused<?> refused = assertInstanceOf(Outcome.Refused.class, outcome);
    return refused.reasons().get(0).message();
  }

  private static Outcome<CaseView> refer(PanelFixture at, String person, String... linkTo) {
    return at.casework()
        .cases()
        .refer(
            at.user(person),
            PanelFixture.referral("police"),
            Stream.of(linkTo).map(other -> new LinkCase(other, FAMILY)).toList(),
            CommandOptions.now());
  }

  private static String newCase(PanelFixture at, String... linkTo) {
    return done(refer(at, "manager", linkTo)).reference();
  }

  @Test
  void is_made_once_in_both_cases_and_ended_from_either(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String first = newCase(at);
    String second = newCase(at);

    assertThat(done(link(at, first, second.toLowerCase(Locale.ROOT))).cases())
        .containsExactly(new LinkedCase(second, "", FAMILY, false, false));
    assertThat(linked(at, "manager", second)).containsExactly(first);
    assertThat(refusal(link(at, second, first))).contains("already linked");
    assertThat(refusal(link(at, first, first))).contains("reference of this case");
    assertThat(refusal(link(at, first, "XX-2026-0001"))).contains("do not have access");
    CorrectionCommand.Correct withdrawal =
        Commands.withdraw(entries(at, "manager", first).get(0).sequence());
    assertThat(refusal(at.attempt("manager", first, withdrawal))).contains("cannot be corrected");

    done(execute(at, "manager", second, new UnlinkCase(first)));
    assertThat(linked(at, "manager", first)).isEmpty();
    assertThat(entries(at, "manager", first)).hasSize(2);
    assertThat(refusal(execute(at, "manager", first, new UnlinkCase(second))))
        .contains("not linked");
  }

  @Test
  void is_known_only_to_full_readers_of_both_even_if_they_made_it(TestStore db) {
    DecidedCase decided = DecidedCase.on(db);
    PanelFixture at = decided.at();
    String first = decided.reference();
    String alsoAsked = DecidedCase.referred(at);
    at.appoint("deputy", "council", "post", Optional.of("manager"));
    done(execute(at, "deputy", first, new LinkCase(alsoAsked, FAMILY)));
    assertThat(linked(at, "director", first)).containsExactly(alsoAsked);
    assertThat(entries(at, "officer", first)).as("only asked for returns").isEmpty();
    assertThat(refusal(execute(at, "director", first, new LinkCase("XX-2026-0001", FAMILY))))
        .contains("Only the business unit");

    for (String person : List.of("director", "deputy")) {
      AccessCommand conflict = Commands.conflict(person, "A cousin.");
      at.changeAccess("manager", alsoAsked, conflict);
      assertThat(entries(at, person, first)).isEmpty();
      assertThat(linked(at, person, first)).isEmpty();
    }
  }

  @Test
  void is_made_with_a_referral_or_the_referral_is_not_made(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String first = newCase(at);
    String second = newCase(at);

    assertThat(refusal(refer(at, "manager", first, "XX-2026-0001"))).contains("do not have access");
    assertThat(refusal(refer(at, "officer", first))).contains("Only the business unit");
    assertThat(at.casework().lists().cases(at.user("manager"), "", 1).total()).isEqualTo(2);
    String third = newCase(at, first, second);
    assertThat(linked(at, "manager", third)).containsExactly(first, second);
    assertThat(linked(at, "manager", first)).containsExactly(third);
  }

  @Test
  void to_a_case_opened_by_mistake_can_be_ended_but_not_made(TestStore db) {
    PanelFixture at = PanelFixture.appointed(db);
    String first = newCase(at);
    String mistaken = newCase(at, first);
    at.onCase("manager", mistaken, new ReviewCommand.VoidCase(Optional.empty(), "Sent twice."));

    assertThat(read(at, "manager", first).cases()).allMatch(LinkedCase::openedByMistake).hasSize(1);
    done(execute(at, "manager", first, new UnlinkCase(mistaken)));
    assertThat(refusal(link(at, first, mistaken))).contains("opened by mistake");
    assertThat(refusal(link(at, mistaken, first))).contains("mistake");
  }

  @Test
  void is_in_an_export_that_verifies_and_never_in_a_subject_access_bundle(
      TestStore db, @TempDir Path folder) throws IOException {
    SearchScenario scenario = SearchScenario.on(db);
    PanelFixture at = scenario.panel();
    String first = scenario.refer("Evie Hartwell", "A fall.");
    String second = newCase(at, first);
    TreeHeadSigner signer =
        new TreeHeadSigner(
            db.store(), SigningKey.generate(), new TreeHeadDirectory(folder), at::now);
    CaseExportService exports =
        new CaseExportService(db.store(), TestStore.newCache(), at::now, signer);
    String secondId = read(at, "manager", second).view().id();

    for (TenantUser reader : List.of(scenario.manager(), scenario.conflictedColleague(second))) {
      byte[] zip = exports.ofCase(reader, first).orElseThrow().content().array();
      ByteArrayOutputStream report = new ByteArrayOutputStream();
      Path file = Files.write(folder.resolve("case.zip"), zip);
      int result = Verify.run(List.of(file.toString()), new PrintStream(report, true, UTF_8));
      assertThat(result).as(report.toString(UTF_8)).isEqualTo(Verify.HOLDS);
      if (reader.equals(scenario.manager())) {
        assertThat(textOf(zip)).contains(second);
      } else {
        assertThat(textOf(zip)).doesNotContain(second, secondId, "case-linked");
      }
    }

    ByteArrayOutputStream bundle = new ByteArrayOutputStream();
    Selection whole =
        new Selection(
            new PersonQuery(List.of("Evie Hartwell"), Optional.empty()),
            Map.of(new RecordId(RecordId.Kind.CASE, first), Selection.Scope.WHOLE),
            Set.of(),
            Map.of(),
            Map.of());
    at.casework()
        .subjectAccess()
        .bundle(scenario.manager(), whole, scenario.attachments())
        .orElseThrow()
        .writeTo(bundle);
    assertThat(textOf(bundle.toByteArray())).contains(first).doesNotContain(second);
  }

  /** Returns the content of a zip file, including that of its Word documents. */
  private static String textOf(byte[] bytes) throws IOException {
    StringBuilder text = new StringBuilder();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        byte[] content = zip.readAllBytes();
        text.append(
            entry.getName().endsWith(".docx") ? textOf(content) : new String(content, UTF_8));
      }
    }
    return text.toString();
  }
}
