package org.candour.application.reviews.reports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.candour.application.PanelFixture.done;
import static org.candour.application.RestrictableReturn.EVENT;
import static org.candour.application.RestrictableReturn.OPEN;
import static org.candour.application.RestrictableReturn.SECRET;
import static org.candour.application.reviews.reports.ReportFixture.REVIEW;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.zip.ZipInputStream;
import org.candour.application.Commands;
import org.candour.application.DecidedCase;
import org.candour.application.RestrictableReturn;
import org.candour.application.SearchScenario;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.family.ChronologyDocuments;
import org.candour.application.cases.returns.ReturnLocator;
import org.candour.application.common.command.ActionCommand;
import org.candour.application.common.command.CaseCommand;
import org.candour.application.common.command.CaseLinkCommand;
import org.candour.application.common.command.CommandOptions;
import org.candour.application.common.command.ContactCommand;
import org.candour.application.common.command.CorrectionCommand;
import org.candour.application.common.command.ErasureCommand;
import org.candour.application.common.command.FamilyCommand;
import org.candour.application.common.command.MinutesCommand;
import org.candour.application.common.command.Outcome;
import org.candour.application.common.command.ProtectionCommand;
import org.candour.application.common.command.ReturnChangeCommand;
import org.candour.application.common.command.TenantUser;
import org.candour.application.common.sections.SectionGap;
import org.candour.application.meetings.files.AttachmentService;
import org.candour.application.meetings.minutes.MinutesPaper;
import org.candour.application.meetings.minutes.MinutesPart;
import org.candour.application.meetings.minutes.MinutesReader;
import org.candour.application.meetings.minutes.MinutesService;
import org.candour.application.records.audittrail.CaseExportService;
import org.candour.application.records.audittrail.TreeHeadSigner;
import org.candour.application.records.erasure.ErasureScope;
import org.candour.document.write.pdf.GeneratedPaper;
import org.candour.document.write.pdf.Passage;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.CaseLinkEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.pathway.ReleaseKind;
import org.candour.domain.time.OnDate;
import org.candour.engine.PathwayFixtures;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.publication.ReleasableFiles;
import org.candour.engine.retention.RetentionStatus;
import org.candour.persistence.OnDatabase;
import org.candour.persistence.TestStore;
import org.candour.proof.ExportVerifier;
import org.candour.proof.ExternalHeadStore;
import org.candour.proof.SigningKey;
import org.candour.proof.TreeHeadDirectory;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@OnDatabase
@DisplayName("An answer that its agency has restricted")
class RestrictedAnswersTest {
  private static final String[] RESTRICTED = {"neighbour", "fears", "Covert"};

  private ReportFixture at;
  private RestrictableReturn council;

  private void sent(TestStore db) {

    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(
                PathwayFixtures.withRestrictableReturns(), List.of("summary", "intelligence")));
    council =
        new RestrictableReturn(at.decided().at(), at.framework(), at.decided().reference()).send();
  }

  private String paper(String person) {
    return at.casework()
        .reports()
        .paper(at.user(person), council.reference(), REVIEW)
        .orElseThrow()
        .toString();
  }

  @Test
  void is_left_out_of_the_draft_its_sources_and_the_chronology_download(TestStore db) {
    sent(db);
    assertThat(paper("manager")).contains(SECRET, EVENT);
    assertThat(ChronologyDocuments.of(council.seenBy("manager")).paper().toString())
        .contains(EVENT);

    council.restrict("intelligence", "events");

    assertThat(paper("manager")).contains(OPEN).doesNotContain(RESTRICTED);
    assertThat(at.view("manager").sources().toString()).contains(OPEN).doesNotContain(RESTRICTED);
    assertThat(ChronologyDocuments.of(council.seenBy("manager")).paper().toString())
        .contains("restricted")
        .doesNotContain(RESTRICTED);
  }

  @Test
  void is_withheld_where_it_was_quoted_until_the_restriction_is_lifted(TestStore db) {
    sent(db);
    council.grantAccess("auditor");
    String written = "We asked. We heard “" + SECRET + "” (Council). " + OPEN;
    done(at.save("manager", "analysis", written, 0));

    council.restrict("intelligence");

    ReportSection analysis = at.view("manager").section("analysis").orElseThrow();
    assertThat(analysis.text()).isEqualTo("We asked. " + RestrictedWords.MARKER + ". " + OPEN);
    assertThat(analysis.gaps())
        .extracting(SectionGap::text)
        .contains("Restricted words or an unsafe address are withheld");
    assertThat(
            List.of(
                paper("auditor"),
                List.copyOf(council.seenBy("auditor").history()).toString(),
                List.copyOf(council.seenBy("manager").withoutRestricted().history()).toString()))
        .allSatisfy(
            read ->
                assertThat(read)
                    .contains("We asked")
                    .doesNotContain("We heard", "neighbour", "fears"));

    council.liftAll();
    assertThat(paper("auditor")).contains(written);

    done(
        at.save(
            "manager",
            "analysis",
            "They fled to 3 QUINCE LN, then to Quince Lane, Oakby.",
            analysis.revision()));
    markUnsafe();
    analysis = at.view("manager").section("analysis").orElseThrow();
    assertThat(analysis.text())
        .isEqualTo("They fled to %1$s, then to %1$s.".formatted(RestrictedWords.MARKER));
    assertThat(analysis.gaps())
        .extracting(SectionGap::text)
        .anyMatch(gap -> gap.contains("unsafe address"));
    assertThat(paper("auditor")).doesNotContainIgnoringCase("quince");
  }

  @Test
  void and_a_warned_address_are_in_no_download_of_a_reader_who_cannot_see_the_warning(
      TestStore db) {
    at =
        new ReportFixture(
            DecidedCase.on(db),
            ReportFixture.policy(PathwayFixtures.withRestrictableReturns(), List.of("summary")));
    council =
        new RestrictableReturn(at.decided().at(), at.framework(), at.decided().reference())
            .send(OPEN, "Officers took her to 3 Quince Lane.");
    council.grantAccess("auditor");
    for (CaseCommand command :
        List.of(
            new FamilyCommand.AddRelative(
                Map.of(
                    "name",
                    new Value.Text("Petra Voss"),
                    "address",
                    new Value.Text("3 Quince Lane, Oakby"))),
            new ContactCommand.ChangeContactDetails(
                "relative-1", Map.of("safety-warning", new Value.Text("He must not find her."))))) {
      done(
          at.casework()
              .cases()
              .execute(at.user("manager"), council.reference(), command, CommandOptions.now()));
    }

    CaseView view = council.seenBy("auditor");
    assertThat(List.copyOf(view.history()).toString())
        .contains("Quince")
        .doesNotContain("find her");
    assertThat(
            List.of(
                ChronologyDocuments.of(view).paper().toString(),
                List.copyOf(view.withoutRestricted().history()).toString()))
        .allSatisfy(
            download ->
                assertThat(download)
                    .contains("Officers took her")
                    .doesNotContain("Quince", "find her"));
  }

  private void markUnsafe() {
    var mother =
        new FamilyCommand.AddRelative(
            Map.of(
                "relationship",
                new Value.Choice("mother"),
                "address",
                new Value.Text("3 Quince Lane, Oakby, OK1 2AB"),
                "do-not-contact",
                new Value.YesNo(true)));
    done(
        at.casework()
            .cases()
            .execute(at.user("manager"), council.reference(), mother, CommandOptions.now()));
  }

  @Test
  void leaves_a_mark_in_a_report_that_was_already_signed(TestStore db) {
    sent(db);
    at.signOff();

    council.restrict("intelligence", "events");

    assertThat(paper("manager"))
        .contains("signed off this report on", RestrictedWords.MARKER, OPEN)
        .doesNotContain(RESTRICTED);
    assertThat(at.view("manager").outdated()).isTrue();
  }

  private void eraseAnswer() {
    String answer =
        council.seenBy("manager").history().stream()
            .flatMap(entry -> RetentionStatus.personal(entry).stream())
            .filter(value -> value.field().equals("intelligence"))
            .findFirst()
            .orElseThrow()
            .value();
    done(
        at.casework()
            .erasure()
            .erase(
                at.user("manager"),
                new ErasureScope.Case(council.reference()),
                new ErasureCommand.EraseItems(Set.of(answer), "It was asked for."),
                CommandOptions.now()));
  }

  @Test
  void is_labelled_in_minutes_and_erased_from_their_notes_with_the_answer(TestStore db) {
    sent(db);
    done(
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                council.reference(),
                new CorrectionCommand.Correct(
                    decision(), "reasons", new Value.Text("She fears the father.")),
                CommandOptions.now()));
    done(
        at.casework()
            .minutes()
            .execute(
                at.user("manager"),
                "panel",
                at.decided().meeting(),
                new MinutesCommand.WriteMinutes(
                    minuted().id(), "Noted: a neighbour is our source.", minuted().versionTag()),
                CommandOptions.now()));

    council.restrict("intelligence");
    assertThat(minuted().text()).contains("our source" + RestrictedContent.LABEL);

    eraseAnswer();
    assertThat(minuted().passages().toString()).contains("the father" + RestrictedContent.LABEL);
    assertThat(minuted().text()).isEqualTo("Noted: " + Value.Erased.MARKER + ".");
  }

  @Test
  void is_withheld_from_the_panel_and_notes_in_a_copy_of_confirmed_minutes(TestStore db) {
    sent(db);
    String quoted = "She fears the father. It was serious.";
    done(
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                council.reference(),
                new CorrectionCommand.Correct(decision(), "reasons", new Value.Text(quoted)),
                CommandOptions.now()));
    MinutesService minutes = at.casework().minutes();
    String meeting = at.decided().meeting();
    for (MinutesCommand command :
        List.of(
            new MinutesCommand.WriteMinutes(minuted().id(), quoted, minuted().versionTag()),
            new MinutesCommand.SendMinutes(Optional.empty()))) {
      done(minutes.execute(at.user("manager"), "panel", meeting, command, CommandOptions.now()));
    }
    long sent =
        minutes
            .view(at.user("manager"), "panel", meeting, Optional.empty())
            .orElseThrow()
            .sent()
            .orElseThrow()
            .sequence();
    done(
        minutes.execute(
            at.user("director"),
            "panel",
            meeting,
            new MinutesCommand.AnswerMinutes(sent, true, ""),
            CommandOptions.now()));
    Supplier<GeneratedPaper> paper =
        () ->
            at.casework()
                .cases()
                .queries()
                .read(
                    at.user("manager"),
                    request -> new MinutesReader(request).versions("panel", meeting))
                .map(versions -> MinutesPaper.of(versions.get(versions.size() - 1)))
                .orElseThrow();
    assertThat(paper.get().toString()).contains(quoted);

    council.restrict("intelligence");

    assertThat(paper.get().toString()).doesNotContain("fears");
    assertThat(paper.get().passages())
        .filteredOn(passage -> passage.toString().contains("It was serious."))
        .hasExactlyElementsOfTypes(Passage.Panel.class, Passage.Labelled.class)
        .allMatch(passage -> passage.toString().contains(RestrictedWords.MARKER));
  }

  @Test
  void is_left_out_of_the_proof_of_a_decision_that_quotes_it(TestStore db, @TempDir Path folder)
      throws IOException {
    sent(db);
    long returned = council.seenBy("manager").history().size();
    done(
        at.casework()
            .cases()
            .execute(
                at.user("manager"),
                council.reference(),
                new CorrectionCommand.Correct(
                    returned, "intelligence", new Value.Text("It was serious.")),
                CommandOptions.now()));
    council.restrict("intelligence");
    InstantSource clock = at.decided().at()::now;
    CaseExportService exports =
        new CaseExportService(
            db.store(),
            TestStore.newCache(at.framework()),
            clock,
            new TreeHeadSigner(
                db.store(), SigningKey.generate(), new TreeHeadDirectory(folder), clock));

    byte[] proof =
        exports
            .ofDecision(at.user("manager"), council.reference(), decision())
            .orElseThrow()
            .content()
            .array();

    assertThat(ExportVerifier.of(proof, ExternalHeadStore.none()).faults()).isEmpty();
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(proof))) {
      while (zip.getNextEntry() != null) {
        assertThat(new String(zip.readAllBytes(), StandardCharsets.UTF_8))
            .doesNotContain("It was serious");
      }
    }
  }

  private long decision() {
    return council.seenBy("manager").history().stream()
        .filter(entry -> entry.event() instanceof DecisionEvent.DecisionMade)
        .findFirst()
        .orElseThrow()
        .sequence();
  }

  private MinutesPart minuted() {
    return at.casework()
        .minutes()
        .view(at.user("manager"), "panel", at.decided().meeting(), Optional.empty())
        .orElseThrow()
        .part(council.seenBy("manager").meetings().get(0).item())
        .orElseThrow();
  }

  @Test
  void cannot_be_shared_in_a_recommendation(TestStore db) {
    sent(db);
    council.restrict("intelligence");

    markUnsafe();

    String quotes = "This quotes an answer that an agency has restricted";
    Map<String, String> causes =
        Map.of(
            "Visit, as she fears the father.",
            quotes + ": ",
            "Visit OK1 2AB.",
            "This gives a hidden address: ",
            "Visit 3 Quince Wd.",
            "This gives a hidden address: ",
            "Visit OK1 2AB, as she fears the father.",
            quotes + " and gives a hidden address: ");
    for (Map.Entry<String, String> cause : causes.entrySet()) {
      var recommend =
          new ActionCommand.AgreeActions(
              REVIEW, Optional.empty(), Optional.empty(), Optional.of(cause.getKey()), List.of());
      Outcome<CaseView> outcome =
          at.casework()
              .cases()
              .execute(
                  at.user("manager"),
                  council.reference(),
                  recommend,
                  CommandOptions.now().confirmingMatches("It is needed."));
      assertThat(outcome).isInstanceOf(Outcome.Refused.class).asString().contains(cause.getValue());
    }

    var warning =
        new ContactCommand.ChangeContactDetails(
            "relative-1",
            Map.of("safety-warning", new Value.Text("They are staying at the refuge.")));
    done(
        at.casework()
            .cases()
            .execute(at.user("manager"), council.reference(), warning, CommandOptions.now()));
    var repeat =
        new ActionCommand.AgreeActions(
            REVIEW,
            Optional.empty(),
            Optional.empty(),
            Optional.of("Visit: they are staying at the refuge."),
            List.of());
    assertThat(
            at.casework()
                .cases()
                .execute(at.user("manager"), council.reference(), repeat, CommandOptions.now()))
        .isInstanceOf(Outcome.Refused.class)
        .asString()
        .contains("give a reason");
  }

  @Test
  void in_a_file_is_neither_offered_nor_accepted_for_publication(TestStore db) throws IOException {
    sent(db);
    AttachmentService attachments =
        new SearchScenario(at.decided().at(), council.reference(), at.decided().meeting())
            .attachments();
    byte[] secret = SECRET.getBytes(StandardCharsets.UTF_8);
    long open = council.attach(attachments, "Letter.txt", OPEN.getBytes(StandardCharsets.UTF_8));
    long restricted = council.attach(attachments, "Source.txt", secret);
    long copy = council.attach(attachments, "Copy.txt", secret);
    council.restrict(Set.of(), Set.of(restricted));

    CaseView view = council.seenBy("manager");
    ReviewStatus review = view.assessment().reviews().get(0);
    PublicationRules rules =
        new PublicationRules(
            ReleaseKind.REVIEW,
            false,
            Optional.empty(),
            List.of(),
            false,
            Optional.empty(),
            review.type().rule());
    ReleasableFiles files = ReleasableFiles.of(review, "returns", rules, view.history());

    assertThat(files.all(Optional.empty()))
        .extracting(ReleasableFiles.Releasable::sequence)
        .containsExactly(open);
    assertThat(
            files.problemsWith(
                new PublicationEvent.ReleasePrepared(
                    REVIEW, "returns", Optional.empty(), List.of(copy), List.of(), Map.of())))
        .singleElement()
        .asString()
        .contains("an agency has restricted it");
  }

  @Test
  void is_still_withheld_exactly_once_a_name_before_it_is_erased(TestStore db) {
    sent(db);
    council.restrict("intelligence");
    council
        .at()
        .onCase(
            "manager",
            council.reference(),
            new FamilyCommand.AddRelative(Map.of("name", new Value.Text("Cosima Thackeray"))));
    var name = new ErasureCommand.Erase.Answer(council.seenBy("manager").history().size(), "name");
    done(at.save("manager", "analysis", "Thackeray did not visit. " + SECRET + " So be it.", 0));

    council
        .at()
        .onCase(
            "manager", council.reference(), new ErasureCommand.Erase(List.of(name), "In error."));

    assertThat(paper("manager"))
        .contains(
            Value.Erased.MARKER + " did not visit. " + RestrictedWords.MARKER + ". So be it.");
    assertThat(List.copyOf(council.seenBy("manager").withoutRestricted().history()).toString())
        .doesNotContain("neighbour", "fears");
  }

  @Test
  void is_closed_to_a_colleague_who_only_leads_contact_with_the_family(TestStore db) {
    sent(db);
    council.restrict("intelligence");
    council.at().appoint("lead", "council", "agency", Optional.empty());
    TenantUser lead = at.user("lead");
    council
        .at()
        .onCase(
            "manager", council.reference(), new ContactCommand.NameFamilyContact(lead.person()));

    assertThat(List.copyOf(council.seenBy("lead").history()).toString())
        .doesNotContain(OPEN, SECRET);
    assertThat(council.seenBy("lead").accessManagement().canManage()).isFalse();
    assertThat(returnsOnHome(lead)).containsExactly(false);
    assertThat(
            at.casework()
                .returns()
                .view(lead, new ReturnLocator(council.reference(), REVIEW, "returns", "council")))
        .isEmpty();
    var lift =
        new ReturnChangeCommand.RestrictReturn(REVIEW, "returns", "council", Set.of(), Set.of());
    assertThat(
            at.casework()
                .returnRequests()
                .change(lead, council.reference(), lift, CommandOptions.now()))
        .isNotInstanceOf(Outcome.Done.class);
  }

  /** Returns, for each case on the reader's Home, whether it says that their agency has replied. */
  private List<Boolean> returnsOnHome(TenantUser reader) {
    return at.casework().home().today(reader, false).orElseThrow().cases().stream()
        .map(own -> own.returned().isPresent())
        .toList();
  }

  @Test
  void stays_withheld_in_corrected_reasons_that_a_signed_report_keeps_without_an_erased_name(
      TestStore db) {
    sent(db);
    council.restrict("intelligence");
    at.onCase("manager", Commands.addRelative("Cosima Thackeray", "mother"));
    long relative = council.seenBy("manager").history().size();
    for (String chances : List.of("two", "three")) {
      Value reasons = new Value.Text("Cosima Thackeray had " + chances + " visits. " + SECRET);
      at.onCase("manager", new CorrectionCommand.Correct(decision(), "reasons", reasons));
    }
    at.signOff();
    var later =
        new ReportFixture(
            new DecidedCase(council.at().minutes(90), council.reference(), at.decided().meeting()),
            at.framework());

    later.onCase("manager", Commands.erase(relative, "name", "In error."));

    at = later;
    assertThat(paper("manager"))
        .contains("signed off this report on", "Name erased")
        .contains(Value.Erased.MARKER + " had three visits. " + RestrictedWords.MARKER + ".")
        .doesNotContain("Thackeray", "neighbour", "fears");
    CaseView view = at.caseView();
    assertThat(view.history())
        .map(entry -> view.formatter().of(entry).toString())
        .anyMatch(entry -> entry.contains("Erased words were removed from"));
  }

  @Test
  void is_withheld_in_a_case_of_the_same_family_even_once_the_restriction_is_lifted(TestStore db) {
    sent(db);
    var mother =
        new FamilyCommand.AddRelative(
            Map.of(
                "name",
                new Value.Text("Cosima Thackeray"),
                "born",
                new Value.Moment(new OnDate(LocalDate.of(1990, 1, 5)))));
    at.onCase("manager", mother);
    String sibling = referRepeating();
    String unrelated = referRepeating();
    council.at().onCase("manager", sibling, mother);

    council.restrict("intelligence");

    assertThat(shareable(sibling)).contains("We heard").doesNotContain(RESTRICTED);
    assertThat(shareable(unrelated)).contains(SECRET);

    council.liftAll();
    assertThat(shareable(sibling)).doesNotContain(RESTRICTED);
    var protections = at.casework().protections();
    var copy = protections.view(at.user("manager"), sibling).orElseThrow().rows().get(0);
    assertThat(copy.sources())
        .map(source -> source.reference().orElseThrow())
        .containsExactly(council.reference());
    council.at().onCase("manager", unrelated, mother);
    assertThat(shareable(unrelated)).as("a copy does not spread").contains(SECRET);

    council.restrict("intelligence");
    var lift = new ProtectionCommand.LiftProtection(copy.key(), "The panel wrote it.", List.of());
    done(protections.execute(at.user("manager"), sibling, lift, CommandOptions.now()));
    council.at().onCase("manager", sibling, Commands.addRelative("Una Lane", "sister"));
    at.casework().backfills().backfillProtections(at.user("manager").partnership());
    assertThat(shareable(sibling)).as("a lifted copy stays lifted").contains(SECRET);
    council.liftAll();

    council.restrict("intelligence", "events");
    council
        .at()
        .onCase(
            "manager", sibling, Commands.agreeAction(EVENT, "police", LocalDate.of(2026, 6, 1)));
    eraseAnswer();
    council.at().onCase("manager", sibling, Commands.addRelative("Ivo Lane", "father"));
    assertThat(shareable(sibling)).doesNotContain(RESTRICTED);
  }

  @Test
  void is_withheld_in_a_linked_case_even_once_a_name_in_it_is_erased_there(TestStore db) {
    sent(db);
    long returned = council.seenBy("manager").history().size();
    String secret = "An arrest is planned for Ivo Lane next month.";
    at.onCase(
        "manager", new CorrectionCommand.Correct(returned, "intelligence", new Value.Text(secret)));
    council.restrict("intelligence");
    String other = council.at().refer("manager", Commands.refer("police", "A fall. " + secret));
    council.at().onCase("manager", other, Commands.addRelative("Ivo Lane", "father"));
    long relative = council.at().view("manager", other).history().size();

    var link = new CaseLinkCommand.LinkCase(other, CaseLinkEvent.Relation.SAME_FAMILY);
    done(
        at.casework()
            .caseLinks()
            .execute(at.user("manager"), council.reference(), link, CommandOptions.now()));
    assertThat(shareable(other)).contains("A fall.").doesNotContain("arrest");

    council.at().onCase("manager", other, Commands.erase(relative, "name", "In error."));
    assertThat(shareable(other)).contains("A fall.").doesNotContain("arrest", "next month");
  }

  private String referRepeating() {
    return council.at().refer("manager", Commands.refer("police", "We heard this. " + SECRET));
  }

  private String shareable(String reference) {
    return List.copyOf(council.at().view("manager", reference).withoutRestricted().history())
        .toString();
  }

  @Test
  void an_unsafe_address_is_left_out_of_a_printed_file_name(TestStore db) throws IOException {
    sent(db);
    council.attach(
        new SearchScenario(at.decided().at(), council.reference(), at.decided().meeting())
            .attachments(),
        "Visit 3 Quince Lane OK1 2AB.txt",
        OPEN.getBytes(StandardCharsets.UTF_8));

    markUnsafe();

    assertThat(shareable(council.reference()))
        .contains("Visit " + RestrictedWords.MARKER + ".txt")
        .doesNotContain("Quince");
  }
}
